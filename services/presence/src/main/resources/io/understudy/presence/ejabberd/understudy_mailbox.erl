%% A message goes through its recipient's mailbox in the database, whether that user is there or
%% not. It is kept before its sender is acknowledged (XEP-0198), and noted with its place in the
%% recipient's stream before it goes out. A client that comes back says how far it had read.
-module(understudy_mailbox).

-export([start/1, wake/1, settle/3, is_settled/1]).
-export([sends/1, sent/3, acknowledges/2, resumes/2, copy/2, appears/1, resumed/1, info/2,
         routed/1, offline/1, ended/3]).

-include("xmpp.hrl").
-include("ejabberd_sm.hrl").

-import(understudy_sql, [rows/1, text/1, texts/1]).

-define(MOST_WAITING, 1000).
-define(UNIQUE_ID_BYTES, 8).
-define(SWEEP_MILLIS, 2000).
-define(LEAVE_MILLIS, 500).
-define(ENABLE_MILLIS, 300).

%% What waited longer is shown with the time at which it was sent.
-define(LATE_MILLIS, 2000).

%% Hooks below 50 come before those of mod_stream_mgmt; carbon copies are made at 89.
start(Host) ->
    [ejabberd_hooks:add(Hook, Host, ?MODULE, Function, Place)
     || {Hook, Function, Place} <-
            [{user_send_packet, sends, 95}, {c2s_handle_send, sent, 40},
             {c2s_authenticated_packet, acknowledges, 40}, {c2s_unbinded_packet, resumes, 40},
             {c2s_copy_session, copy, 50}, {c2s_self_presence, appears, 90},
             {c2s_session_resumed, resumed, 50}, {c2s_handle_info, info, 40},
             {sm_receive_packet, routed, 50}, {offline_message_hook, offline, 50},
             {sm_remove_connection_hook, ended, 50}]],
    mod_understudy:keep(?MODULE, fun sweep/0).

%% Sending

sends({#message{type = Type, to = #jid{luser = User, lserver = Host}} = Message,
       #{lserver := Host} = State} = Unchanged)
  when User /= <<>>, Type == chat orelse Type == normal ->
    case Message#message.body /= [] orelse xmpp:has_subtag(Message, #receipt_response{}) of
        true -> {stop, {drop, understudy_sql:or_end(fun() -> post(Message, State) end)}};
        false -> Unchanged
    end;
sends(Unchanged) ->
    Unchanged.

post(#message{to = #jid{luser = User, lserver = Host}} = Message, State) ->
    case keep(Message, State) of
        <<"kept">> ->
            understudy_link:wake(User),
            State;
        <<"full">> ->
            Why = xmpp:err_resource_constraint(<<"The recipient's mailbox is full">>, <<"en">>),
            xmpp_stream_in:send_error(State, Message, Why);
        <<"unknown">> ->
            case ejabberd_auth:user_exists(User, Host) of
                true ->
                    ejabberd_auth_understudy:account(User),
                    post(Message, State);
                false ->
                    xmpp_stream_in:send_error(State, Message, xmpp:err_service_unavailable())
            end
    end.

keep(#message{id = Id, from = From, to = To, body = Body} = Message, State) ->
    Stanza = fxml:element_to_binary(xmpp:encode(xmpp:remove_subtag(Message, #stanza_id{}))),
    %% A client that repeats a message may add the time, and may have another resource by then.
    Digest = crypto:hash(sha256, lists:join(0, [From#jid.luser, To#jid.luser, Id,
                                                xmpp:get_text(Body)])),
    Mark = base64:encode(crypto:strong_rand_bytes(15)),
    %% A short id may be a counter that begins anew with each stream.
    MayRepeat = byte_size(Id) >= ?UNIQUE_ID_BYTES
        orelse Id /= <<>> andalso maps:is_key(understudy_broken, State),
    [[Outcome]] = rows(
        ["SELECT understudy_presence_post(",
         lists:join(",", [text(One) || One <- [Mark, To#jid.luser, To#jid.lresource, Stanza,
                                               base64:encode(Digest), stream(State)]]),
         ",", atom_to_list(MayRepeat), ",", integer_to_list(?MOST_WAITING), ")"]),
    Outcome.

%% Streams

%% A stream that can be resumed is known by the name that its client has for it.
stream(#{understudy_stream := Stream}) -> Stream;
stream(#{sid := Sid}) -> stream_of(Sid).

stream_of({Time, _Pid}) -> base64:encode(term_to_binary(Time)).

session_stream(#session{sid = Sid, info = Info}) ->
    proplists:get_value(understudy_stream, Info, stream_of(Sid)).

%% Stanzas are counted from <enabled/> on; what went out before is settled already.
sent(State, #sm_enabled{id = Id}, _Result) when Id /= <<>> ->
    publish(State#{understudy_stream => Id});
sent(State, _Packet, _Result) ->
    State.

publish(#{user := User, server := Host, resource := Resource} = State) ->
    ejabberd_sm:set_user_info(User, Host, Resource, understudy_stream, stream(State)),
    State.

copy(State, Former) ->
    maps:merge(State, maps:with([understudy_stream, understudy_out], Former)).

resumed(State) ->
    self() ! understudy_mail,
    publish(State).

%% Only a session of this server is resumed. The other server may be gone, and a question to it
%% would keep the client waiting.
resumes(#{user := User} = State, #sm_resume{previd = Stream, h = Handled, xmlns = Space}) ->
    case [Pid || Pid <- holders(User, Stream), node(Pid) == node()] of
        [_ | _] ->
            rows(settling(User, Stream, Handled, false)),
            State#{understudy_broken => true};
        [] ->
            Failed = #sm_failed{reason = 'item-not-found', xmlns = Space},
            {stop, ejabberd_c2s:send(settle(State, Stream, Handled), Failed)}
    end;
resumes(State, _Packet) ->
    State.

holders(User, Stream) ->
    [Pid || #session{sid = {_, Pid}} = One <- ejabberd_sm_understudy:of_user(jid:nodeprep(User)),
            session_stream(One) == Stream, Pid /= self()].

%% The client has given an earlier stream up, of which it has handled so many stanzas.
settle(#{user := User} = State, Stream, Handled) ->
    lists:foreach(fun end_session/1, holders(User, Stream)),
    rows(settling(User, Stream, Handled, true)),
    State#{understudy_broken => true}.

%% Contacts must hear of its end before they hear of the next one.
end_session(Pid) ->
    Watch = monitor(process, Pid),
    ejabberd_c2s:route(Pid, replaced),
    receive {'DOWN', Watch, _, _, _} -> ok after ?LEAVE_MILLIS -> demonitor(Watch, [flush]) end.

settling(User, Stream, Handled, IsOver) ->
    ["SELECT understudy_presence_settle(", text(jid:nodeprep(User)), ",", text(Stream), ",",
     integer_to_list(min(Handled, 16#ffffffff)), ",", atom_to_list(IsOver), ")"].

%% `understudy_out' has the numbers of the messages that are on their way.
acknowledges(#{understudy_out := [_ | _] = Out, mgmt_stanzas_out := Sent} = State,
             #sm_a{h = Handled}) when Handled =< Sent ->
    case [Number || Number <- Out, Number > Handled] of
        Out -> State;
        Rest -> delivered(State#{understudy_out => Rest}, Handled)
    end;
acknowledges(State, _Packet) ->
    State.

delivered(#{user := User} = State, Handled) ->
    rows(settling(User, stream(State), Handled, false)),
    State.

%% Returns whether no message is on its way to the client.
is_settled(State) -> maps:get(understudy_out, State, []) == [].

%% Receiving

%% The user's sessions at this server look for mail.
wake(User) ->
    [Pid ! understudy_mail
     || #session{sid = {_, Pid}, priority = Priority} <- ejabberd_sm_understudy:of_user(User),
        node(Pid) == node(), is_integer(Priority)],
    ok.

%% Some clients appear first, and ask for acknowledgements a moment later.
appears({#presence{type = available}, #{mgmt_state := inactive}} = Unchanged) ->
    erlang:send_after(?ENABLE_MILLIS, self(), understudy_mail),
    Unchanged;
appears({#presence{type = available}, _State} = Unchanged) ->
    self() ! understudy_mail,
    Unchanged;
appears(Unchanged) ->
    Unchanged.

ended(_Sid, #jid{luser = User}, _Info) -> understudy_link:wake(User).

info(#{pres_last := #presence{priority = Priority}, stream_state := established} = State,
     understudy_mail)
  when not is_map_key(understudy_leaving, State), map_get(mgmt_state, State) /= pending,
       map_get(mgmt_state, State) /= resumed, Priority == undefined orelse Priority >= 0 ->
    flush(),
    {stop, understudy_sql:or_end(fun() -> take(State) end)};
info(State, understudy_mail) ->
    {stop, State};
info(State, _Other) ->
    State.

flush() -> receive understudy_mail -> flush() after 0 -> ok end.

take(#{jid := #jid{luser = User, lresource = Own}} = State) ->
    Sessions = ejabberd_sm_understudy:of_user(User),
    Elsewhere = [Resource || #session{usr = {_, _, Resource}, priority = Priority} <- Sessions,
                             Resource /= Own, is_integer(Priority), Priority >= 0],
    Number = stanzas_out(State) + 1,
    case rows(["SELECT * FROM understudy_presence_take(", text(User), ",", text(stream(State)), ",",
               integer_to_list(Number), ",", texts([session_stream(One) || One <- Sessions]), ",",
               texts(Elsewhere), ")"]) of
        [] ->
            State;
        [[Id, Stanza, Millis, More]] ->
            More == <<"t">> andalso (self() ! understudy_mail),
            Message = message(Id, Stanza, binary_to_integer(Millis)),
            Next = ejabberd_c2s:process_info(State, {route, Message}),
            case stanzas_out(Next) >= Number of
                true -> Next#{understudy_out => [Number | maps:get(understudy_out, Next, [])]};
                %% This client acknowledges nothing.
                false -> delivered(Next, Number)
            end
    end.

stanzas_out(State) -> maps:get(mgmt_stanzas_out, State, 0).

message(Id, Stanza, Millis) ->
    #message{to = To} = Sent =
        xmpp:decode(fxml_stream:parse_element(Stanza), ?NS_CLIENT, [ignore_els]),
    Named = xmpp:set_subtag(Sent, #stanza_id{by = jid:remove_resource(To), id = Id}),
    Dated = case os:system_time(millisecond) - Millis > ?LATE_MILLIS of
                true -> misc:add_delay_info(Named, jid:make(To#jid.lserver),
                                            misc:usec_to_now(Millis * 1000));
                false -> Named
            end,
    xmpp:put_meta(Dated, understudy_mail, true).

%% mod_stream_mgmt routes again what a session that ends had not delivered; the mailbox has it.
routed(#message{meta = #{understudy_mail := true}}) -> {stop, drop};
routed(Packet) -> Packet.

%% What is not mail, as that somebody is typing, is of no use to a user who is away.
offline({_, Message}) -> {stop, {dropped, Message}}.

%% A word to wake is lost when the server that kept the message ends just then, or the link is cut.
sweep() ->
    timer:sleep(?SWEEP_MILLIS),
    case understudy_homes:has_sessions() andalso understudy_sql:once(
            "SELECT DISTINCT recipient FROM understudy_presence_mail WHERE stream IS NULL"
            " AND posted BETWEEN now() - interval '3 minutes' AND now() - interval '1 second'") of
        {ok, Rows} -> [wake(User) || [User] <- Rows];
        _ -> ok
    end,
    sweep().
