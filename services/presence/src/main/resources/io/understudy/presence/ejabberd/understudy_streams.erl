%% Stream management (XEP-0198) across both servers. A stream has a name, under which the database
%% records what was sent on it. A client that reconnects reports how much of its former stream it
%% has handled, and the new stream inherits the rest.
-module(understudy_streams).

-export([start/1, name/1, of_session/1, former/1, is_stalled/1, sent_count/1, track/2, settle/3,
         is_settled/1]).
-export([on_send/3, on_bind2/1, on_resume/2, on_sasl2/1, on_resumed/1, on_pending/1, on_copy/2,
         on_acknowledgement/2, on_features/2]).

-include("xmpp.hrl").
-include("ejabberd_sm.hrl").

-import(understudy_sql, [rows/1, text/1]).

-define(END_MILLIS, 500).
-define(MAX_FORMER, 4).

%% Hooks below 50 run before those of mod_stream_mgmt. ejabberd 23.01 never calls the inline ones.
-spec start(binary()) -> ok.
start(Host) ->
    mod_understudy:add_hooks(
        Host, ?MODULE,
        [{c2s_handle_send, on_send, 40}, {c2s_handle_bind2_inline, on_bind2, 60},
         {c2s_unbinded_packet, on_resume, 40}, {c2s_handle_sasl2_inline, on_sasl2, 40},
         {c2s_session_resumed, on_resumed, 50}, {c2s_session_pending, on_pending, 40},
         {c2s_post_auth_features, on_features, 60},
         {c2s_copy_session, on_copy, 50}, {c2s_authenticated_packet, on_acknowledgement, 40}]).

%% A resumable stream has the name that its client knows.
-spec name(map()) -> binary().
name(#{understudy_stream := Stream}) -> Stream;
name(#{sid := Sid}) -> of_sid(Sid).

-spec of_session(#session{}) -> binary().
of_session(#session{sid = Sid, info = Info}) ->
    proplists:get_value(understudy_stream, Info, of_sid(Sid)).

of_sid({Time, _Pid}) -> base64:encode(term_to_binary(Time)).

%% Returns the earlier streams of this device.
-spec former(map()) -> [binary()].
former(State) -> maps:get(understudy_former, State, []).

%% Returns whether a session has lost its connection and waits to be resumed.
-spec is_stalled(#session{}) -> boolean().
is_stalled(#session{info = Info}) -> lists:keymember(understudy_stalled, 1, Info).

-spec sent_count(map()) -> non_neg_integer().
sent_count(State) -> maps:get(mgmt_stanzas_out, State, 0).

%% Notes that mailbox messages up to a number were sent. Without stream management no
%% acknowledgement will come, so they count as delivered.
-spec track(map(), pos_integer()) -> map().
track(State, Last) ->
    case sent_count(State) >= Last of
        true -> State#{understudy_unacknowledged => Last};
        false -> acknowledge(State, Last)
    end.

%% Returns whether the client has acknowledged all mailbox messages.
-spec is_settled(map()) -> boolean().
is_settled(State) -> not is_map_key(understudy_unacknowledged, State).

%% Ends an earlier stream of this device, of which the client has handled so many stanzas.
-spec settle(map(), binary(), non_neg_integer()) -> map().
settle(#{user := User} = State, Stream, Handled) ->
    lists:foreach(fun end_session/1, holders(User, Stream)),
    %% The second call settles what a server of the previous release has sent.
    Arguments = arguments(User, Stream, Handled),
    rows(["SELECT understudy_presence_acknowledge(", Arguments, "),"
          " understudy_presence_settle(", Arguments, ", true)"]),
    inherit(State#{understudy_reconnected => true}, Stream).

inherit(State, Stream) ->
    State#{understudy_former => lists:sublist([Stream | former(State)], ?MAX_FORMER)}.

on_send(State, #sm_enabled{} = Enabled, _Result) -> enabled(State, Enabled);
on_send(State, _Packet, _Result) -> State.

on_bind2({State, Requests, Results}) ->
    Enabled = lists:keyfind(sm_enabled, 1, Results),
    put(understudy_inline, Enabled /= false),
    {enabled(State, Enabled), Requests, Results}.

%% ejabberd 24.12 offers stream management again after it was set up inside SASL2. @xmpp/client
%% then asks a second time, is refused, and turns it off. This hook gets no session state.
on_features(Features, _Host) ->
    [One || One <- Features, not (is_record(One, feature_sm) andalso get(understudy_inline) == true)].

%% Messages may already be addressed to the provisional name of a session that has sent presence.
enabled(#{pres_last := _} = State, #sm_enabled{id = Id}) when Id /= <<>> ->
    publish((inherit(State, name(State)))#{understudy_stream => Id});
enabled(State, #sm_enabled{id = Id}) when Id /= <<>> ->
    publish(State#{understudy_stream => Id});
enabled(State, _NotResumable) ->
    State.

publish(State) -> set_info(State, understudy_stream, name(State)).

set_info(#{user := User, server := Host, resource := Resource} = State, Key, Value) ->
    ejabberd_sm:set_user_info(User, Host, Resource, Key, Value),
    State.

on_resume(State, #sm_resume{} = Resume) ->
    case prepare_resumption(State, Resume) of
        {ok, Next} -> Next;
        {Failed, Next} -> {stop, ejabberd_c2s:send(Next, Failed)}
    end;
on_resume(State, _Packet) ->
    State.

on_sasl2({State, Requests, Results} = Unchanged) ->
    case lists:keytake(sm_resume, 1, Requests) of
        {value, Resume, Others} ->
            case prepare_resumption(State, Resume) of
                {ok, Next} -> {Next, Requests, Results};
                {Failed, Next} -> {Next, Others, [Failed | Results]}
            end;
        false ->
            Unchanged
    end.

%% Only a session of this server is resumed. The other server may be down, and asking it would
%% keep the client waiting.
prepare_resumption(#{user := User} = State,
                   #sm_resume{previd = Stream, h = Handled, xmlns = Namespace}) ->
    case [Pid || Pid <- holders(User, Stream), node(Pid) == node()] of
        [_ | _] ->
            rows(["SELECT understudy_presence_acknowledge(", arguments(User, Stream, Handled), ")"]),
            {ok, State#{understudy_reconnected => true, understudy_resumed_at => Handled}};
        [] ->
            {#sm_failed{reason = 'item-not-found', xmlns = Namespace},
             settle(State, Stream, Handled)}
    end.

holders(User, Stream) ->
    [Pid || #session{sid = {_, Pid}} = One <- ejabberd_sm_understudy:of_user(jid:nodeprep(User)),
            of_session(One) == Stream, Pid /= self()].

%% Contacts must see the old session end before they see the new one.
end_session(Pid) ->
    Monitor = monitor(process, Pid),
    ejabberd_c2s:route(Pid, replaced),
    receive {'DOWN', Monitor, _, _, _} -> ok after ?END_MILLIS -> demonitor(Monitor, [flush]) end.

on_resumed(#{understudy_resumed_at := Handled} = State) ->
    understudy_delivery:wake_session(self()),
    publish(forget_handled(State, Handled)).

%% The user's other devices take over what this one has not acknowledged.
on_pending(#{jid := #jid{luser = User}} = State) ->
    set_info(State, understudy_stalled, true),
    understudy_link:wake_after_changes(User),
    State.

on_copy(State, Previous) ->
    maps:merge(State, maps:with([understudy_stream, understudy_former, understudy_unacknowledged],
                                Previous)).

on_acknowledgement(#{understudy_unacknowledged := _, mgmt_stanzas_out := Sent} = State,
                   #sm_a{h = Handled}) when Handled =< Sent ->
    forget_handled(acknowledge(State, Handled), Handled);
on_acknowledgement(State, _Packet) ->
    State.

forget_handled(#{understudy_unacknowledged := Last} = State, Handled) when Handled >= Last ->
    maps:remove(understudy_unacknowledged, State);
forget_handled(State, _Handled) ->
    State.

acknowledge(#{user := User} = State, Handled) ->
    rows(["SELECT understudy_presence_acknowledge(", arguments(User, name(State), Handled), ")"]),
    State.

arguments(User, Stream, Handled) ->
    [text(jid:nodeprep(User)), ",", text(Stream), ",", integer_to_list(min(Handled, 16#ffffffff))].
