%% Recognises a message that a client sends again because its connection broke before the
%% acknowledgement. In doubt a message counts as new: a duplicate is better than a loss.
-module(understudy_receipts).

-export([start/1, arguments/2, remember/1]).
-export([on_closed/2, on_copy/2]).

-include("xmpp.hrl").

-import(understudy_sql, [text/1]).

%% A shorter ID may be a counter that restarts with each stream.
-define(UNIQUE_ID_BYTES, 8).

-spec start(binary()) -> ok.
start(Host) ->
    mod_understudy:add_hooks(Host, ?MODULE,
                             [{c2s_closed, on_closed, 20}, {c2s_copy_session, on_copy, 50}]).

%% Returns mark, digest, stream and time window for understudy_presence_is_repeated. `State' is
%% the sender's session, or none.
-spec arguments(message(), map() | none) -> iodata().
arguments(#message{id = Id} = Message, #{mgmt_state := active} = State) when Id /= <<>> ->
    Window = if is_map_key(understudy_reconnected, State) -> "'1 hour'";
                byte_size(Id) >= ?UNIQUE_ID_BYTES -> "'2 minutes'";
                true -> "NULL"
             end,
    lists:join(",", [mark(), text(digest(Message)), text(understudy_streams:name(State)), Window]);
arguments(_Message, _Unacknowledged) ->
    [mark(), ",NULL,'',NULL"].

%% Notes that a session has receipts.
-spec remember(map()) -> map().
remember(State) -> State#{understudy_receipts => true}.

mark() -> text(base64:encode(crypto:strong_rand_bytes(15))).

%% A repetition may have gained a timestamp, and may come from another resource.
digest(#message{id = Id, from = From, to = To, body = Body, subject = Subject} = Message) ->
    Payload = [fxml:element_to_binary(xmpp:encode(One))
               || One <- xmpp:get_els(xmpp:remove_subtag(Message, #delay{stamp = {0, 0, 0}}))],
    Parts = [From#jid.luser, To#jid.luser, To#jid.lserver, Id, xmpp:get_text(Body),
             xmpp:get_text(Subject) | Payload],
    base64:encode(crypto:hash(sha256, lists:join(0, Parts))).

%% A client that closes its stream properly repeats nothing of it.
on_closed(#{understudy_receipts := true} = State, {stream, reset}) ->
    understudy_sql:rows(["WITH closed AS (UPDATE understudy_presence_receipt SET digest = NULL"
                         " WHERE digest IS NOT NULL AND stream = ",
                         text(understudy_streams:name(State)), ") SELECT 1"]),
    State;
on_closed(State, _Reason) ->
    State.

on_copy(State, Previous) -> maps:merge(State, maps:with([understudy_receipts], Previous)).
