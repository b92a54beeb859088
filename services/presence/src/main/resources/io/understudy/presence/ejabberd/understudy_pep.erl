%% Checks the input of PEP that ejabberd trusts before 26.07: paging and entity capabilities.
-module(understudy_pep).

-export([start/1]).
-export([on_route/1, on_send/1]).

-include("xmpp.hrl").

%% The hash functions that mod_caps verifies.
-define(HASHES, [<<"md5">>, <<"sha-1">>, <<"sha-224">>, <<"sha-256">>, <<"sha-384">>, <<"sha-512">>]).

-spec start(binary()) -> ok.
start(Host) ->
    ejabberd_hooks:add(filter_packet, ?MODULE, on_route, 40),
    mod_understudy:add_hooks(Host, ?MODULE, [{user_send_packet, on_send, 20}]).

%% node_flat_sql puts a page boundary that is no timestamp into its query without escaping it.
on_route(#iq{type = Type, to = To, sub_els = [Element]} = Iq) when Type == get; Type == set ->
    case is_valid(page(Element, To)) of
        true ->
            Iq;
        false ->
            Text = <<"Give either 'before' or 'after', with a value from an earlier page">>,
            ejabberd_router:route_error(Iq, xmpp:err_bad_request(Text, <<"en">>)),
            {stop, drop}
    end;
on_route(Packet) ->
    Packet.

%% Other services, such as the list of rooms, have other page boundaries.
page(Element, #jid{lserver = Domain}) ->
    IsService = Domain == <<"pubsub.", (mod_understudy:host())/binary>>,
    try (IsService orelse xmpp:get_ns(Element) == ?NS_PUBSUB) andalso
            xmpp:decode(Element, ?NS_CLIENT, [ignore_els]) of
        #pubsub{rsm = Page} -> Page;
        #disco_items{rsm = Page} -> Page;
        _ -> undefined
    catch
        %% mod_pubsub cannot decode it either, and answers with the reason.
        error:{xmpp_codec, _} -> undefined
    end.

is_valid(undefined) -> true;
is_valid(#rsm_set{'after' = undefined, before = Before}) ->
    Before == undefined orelse Before == <<>> orelse is_timestamp(Before);
is_valid(#rsm_set{'after' = After, before = Before}) ->
    Before == undefined andalso is_timestamp(After).

is_timestamp(Text) ->
    try xmpp_util:decode_timestamp(Text) of _ -> true
    catch error:_ -> false
    end.

%% mod_caps stores a client's features for all users, under names that the client chooses. Only a
%% version with a known hash function is verified, so all other names are removed.
on_send({#presence{} = Presence, State}) ->
    Verifiable = [Caps#caps{exts = []}
                  || #caps{hash = Hash} = Caps <- [xmpp:get_subtag(Presence, #caps{})],
                     lists:member(Hash, ?HASHES)],
    {xmpp:append_subtags(xmpp:remove_subtag(Presence, #caps{}), Verifiable), State};
on_send(Unchanged) ->
    Unchanged.
