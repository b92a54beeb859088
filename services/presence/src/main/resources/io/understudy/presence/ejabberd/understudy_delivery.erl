%% Sends a session its messages from the mailbox. Each is recorded with its position in the stream
%% before it is sent, so that either server can tell later whether the client has handled it.
-module(understudy_delivery).

-export([start/1, wake/1, wake_session/1, poll/0]).
-export([on_presence/1, on_info/2, on_route/1, on_session_end/3]).

-include("xmpp.hrl").
-include("ejabberd_sm.hrl").

-import(understudy_sql, [rows/1, text/1, texts/1]).

-define(BATCH, 50).
-define(ENABLE_MILLIS, 300).

%% A message that has waited longer is marked with the time at which it was sent.
-define(LATE_MILLIS, 2000).

-spec start(binary()) -> ok.
start(Host) ->
    mod_understudy:add_hooks(
        Host, ?MODULE,
        [{c2s_self_presence, on_presence, 90}, {c2s_handle_info, on_info, 40},
         {sm_receive_packet, on_route, 40}, {sm_remove_connection_hook, on_session_end, 50}]).

%% Makes the user's available sessions on this server check the mailbox.
-spec wake(binary()) -> ok.
wake(User) -> wake(User, fun(#session{priority = Priority}) -> is_integer(Priority) end).

wake(User, IsWanted) ->
    [wake_session(Pid) || #session{sid = {_, Pid}} = One <- ejabberd_sm_understudy:of_user(User),
                          node(Pid) == node(), IsWanted(One)],
    ok.

-spec wake_session(pid()) -> term().
wake_session(Pid) -> erlang:send(Pid, understudy_mail, [noconnect, nosuspend]).

%% Finds messages whose wake-up call was lost with the other server or with the link.
-spec poll() -> ok.
poll() ->
    case understudy_sql:once(
            "SELECT DISTINCT m.recipient, coalesce(c.stream, '') FROM understudy_presence_mail m"
            " LEFT JOIN understudy_presence_copy c ON c.mail = m.id WHERE m.stream IS NULL"
            " AND m.posted BETWEEN now() - interval '3 minutes' AND now() - interval '1 second'"
            " AND (m.delivered IS NULL OR c.stream IS NOT NULL) AND c.number IS NULL") of
        {ok, Rows} ->
            [wake(User, fun(One) -> may_take(One, Stream) end) || [User, Stream] <- Rows],
            ok;
        _ ->
            ok
    end.

%% A copy for a stream that is not connected here may belong to a device that has reconnected.
may_take(#session{us = {User, _}, priority = Priority} = Session, Stream) ->
    understudy_streams:of_session(Session) == Stream orelse
        is_integer(Priority) andalso
            not lists:member(Stream, [understudy_streams:of_session(One)
                                      || One <- ejabberd_sm_understudy:of_user(User)]).

%% Some clients send presence first, and enable stream management a moment later.
on_presence({#presence{type = available}, #{mgmt_state := inactive}} = Unchanged) ->
    erlang:send_after(?ENABLE_MILLIS, self(), understudy_mail),
    Unchanged;
on_presence({#presence{type = available}, _State} = Unchanged) ->
    wake_session(self()),
    Unchanged;
on_presence(Unchanged) ->
    Unchanged.

on_session_end(_Sid, #jid{luser = User}, _Info) -> understudy_link:wake_after_changes(User).

%% A session that waits to be resumed queues its messages, which makes mod_push notify the device.
on_info(#{mgmt_state := Management, jid := _} = State, understudy_mail)
  when not is_map_key(understudy_leaving, State),
       Management == pending orelse
           Management /= resumed andalso map_get(stream_state, State) == established ->
    flush(),
    {stop, understudy_sql:or_end(fun() -> deliver(State) end)};
on_info(State, understudy_mail) ->
    {stop, State};
on_info(State, _Other) ->
    State.

flush() -> receive understudy_mail -> flush() after 0 -> ok end.

deliver(#{jid := #jid{luser = User} = Jid} = State) ->
    Responsive = understudy_recipients:responsive(User),
    Adopts = lists:any(fun(#session{sid = {_, Pid}, priority = Priority}) ->
                           Pid == self() andalso understudy_recipients:is_preferred(Priority, Responsive)
                       end, Responsive),
    Sent = understudy_streams:sent_count(State),
    Arguments = [text(User), text(understudy_streams:name(State)), integer_to_list(Sent + 1),
                 texts(understudy_streams:former(State)),
                 texts([understudy_streams:of_session(One) || One <- Responsive]),
                 atom_to_list(Adopts), integer_to_list(?BATCH)],
    case rows(["SELECT * FROM understudy_presence_next(", lists:join(",", Arguments), ")"]) of
        [] ->
            State;
        Rows ->
            length(Rows) == ?BATCH andalso wake_session(self()),
            Next = lists:foldl(fun(Row, Sending) -> ejabberd_c2s:send(Sending, stanza(Row, Jid)) end,
                               State, Rows),
            understudy_streams:track(Next, Sent + length(Rows))
    end.

stanza([Id, Kind, Stanza, Millis], Jid) ->
    Owner = jid:remove_resource(Jid),
    Message = with_delay(with_id(understudy_stanzas:decode(Stanza), Id, Owner),
                         binary_to_integer(Millis), Jid),
    Forwarded = #forwarded{sub_els = [Message]},
    Carbon = #message{type = Message#message.type, from = Owner, to = Jid},
    xmpp:put_meta(case Kind of
                      <<"original">> -> Message;
                      <<"received">> -> Carbon#message{sub_els = [#carbons_received{forwarded = Forwarded}]};
                      <<"sent">> -> Carbon#message{sub_els = [#carbons_sent{forwarded = Forwarded}]}
                  end, understudy_mail, true).

%% A message that the previous release has stored is in no archive.
with_id(Message, null, _Owner) -> Message;
with_id(Message, Id, Owner) -> xmpp:append_subtags(Message, [#stanza_id{by = Owner, id = Id}]).

with_delay(Message, Millis, #jid{lserver = Host}) ->
    case os:system_time(millisecond) - Millis > ?LATE_MILLIS of
        true -> misc:add_delay_info(Message, jid:make(Host), misc:usec_to_now(Millis * 1000));
        false -> Message
    end.

%% mod_stream_mgmt reroutes what an ending session has not delivered. The database still has it.
on_route(#message{meta = #{understudy_mail := true}}) -> {stop, drop};
on_route(Packet) -> Packet.
