%% Decides which messages are stored, and converts them to and from their stored form.
-module(understudy_stanzas).

-export([is_stored/1, is_archived/1, is_copied/1, encode/1, decode/1]).

-include("xmpp.hrl").

%% Everything is stored except bare chat states, and what its sender marks as transient (XEP-0334).
-spec is_stored(message()) -> boolean().
is_stored(#message{body = Body, subject = Subject, sub_els = Elements} = Message) ->
    has_hint(Message, [store]) orelse
        not has_hint(Message, ['no-store', 'no-storage']) andalso
            (Body /= [] orelse Subject /= [] orelse lists:any(fun is_content/1, Elements)).

is_content(Element) ->
    not lists:member(xmpp:get_ns(Element), [?NS_CHATSTATES, ?NS_HINTS, ?NS_SID_0, ?NS_CARBONS_2]).

-spec is_archived(message()) -> boolean().
is_archived(Message) -> not has_hint(Message, ['no-permanent-store', 'no-permanent-storage']).

%% Returns whether the user's other devices get a carbon copy (XEP-0280).
-spec is_copied(message()) -> boolean().
is_copied(Message) ->
    not (xmpp:has_subtag(Message, #carbons_private{}) orelse has_hint(Message, ['no-copy'])).

has_hint(Message, Types) ->
    lists:any(fun(Type) -> xmpp:has_subtag(Message, #hint{type = Type}) end, Types).

%% Only the server may assign archive IDs.
-spec encode(message()) -> binary().
encode(#message{sub_els = Elements} = Message) ->
    Kept = [One || One <- Elements,
                   not lists:member({xmpp:get_name(One), xmpp:get_ns(One)},
                                    [{<<"stanza-id">>, ?NS_SID_0}, {<<"archived">>, ?NS_MAM_TMP}])],
    fxml:element_to_binary(xmpp:encode(Message#message{sub_els = Kept})).

-spec decode(binary()) -> message().
decode(Stanza) -> xmpp:decode(fxml_stream:parse_element(Stanza), ?NS_CLIENT, [ignore_els]).
