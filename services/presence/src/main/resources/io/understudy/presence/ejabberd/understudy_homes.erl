%% The sessions of this server with their users' homes: they are let in at a pace, counted, held
%% inactive for dual registration, and sent to another server in waves.
-module(understudy_homes).

-export([start/1, count/0, has_sessions/0, arriving/0, mark/2, mark_strays/2, wave/2, cut/1,
         end_inactive/0, password/0, set_password/1]).
-export([connects/2, opened/1, copy/2, sends/1, appears/1, closed/2, info/2]).

-include("xmpp.hrl").
-include_lib("stdlib/include/ms_transform.hrl").

-define(SPACE, <<"urn:understudy:presence:0">>).

%% A client that would wait longer for its turn is told to come again.
-define(LONGEST_WAIT_MICROS, 60000000).

%% The server is busy when so many processes wait for a processor.
-define(BUSY, 40).
-define(BUSY_WAIT_MICROS, 4000000).

%% A session that is sent away has so long for the acknowledgement of what is on its way.
-define(PARTING_MILLIS, 1000).
-define(LOOK_MILLIS, 25).
-define(ASK_MILLIS, 200).
-define(REVISE_MILLIS, 1000).

%% `going' is no, the place to which a wave will send it, or sent.
%% `dual' stays true when an inactive session is activated.
-record(here, {pid, user, home, scram, address, inactive = false, dual = false, going = no}).

start(Host) ->
    persistent_term:put(understudy_turn, atomics:new(1, [])),
    atomics:put(persistent_term:get(understudy_turn), 1, erlang:monotonic_time(microsecond)),
    Starter = self(),
    mod_understudy:keep(?MODULE, fun() ->
        ets:new(?MODULE, [named_table, public, {keypos, #here.pid}, {write_concurrency, true}]),
        ets:new(understudy_arriving, [named_table]),
        Starter ! {?MODULE, ready},
        watch()
    end),
    receive {?MODULE, ready} -> ok end,
    mod_understudy:keep(understudy_revising, fun() -> revise(none) end),
    [ejabberd_hooks:add(Hook, Host, ?MODULE, Function, 30)
     || {Hook, Function} <-
            [{c2s_stream_started, connects}, {c2s_session_opened, opened},
             {c2s_session_resumed, opened}, {c2s_copy_session, copy}, {user_send_packet, sends},
             {c2s_self_presence, appears}, {c2s_closed, closed}, {c2s_handle_info, info}]].

%% Letting in

%% The wait comes before TLS, which is the most of what a login costs.
connects(#{understudy_admitted := true} = State, _Header) ->
    State;
connects(State, _Header) ->
    ?MODULE ! {arrives, self()},
    Deadline = erlang:monotonic_time(microsecond) + ?LONGEST_WAIT_MICROS,
    Pace = mod_understudy:told(<<"loginsPerSecond">>),
    case await(turn(persistent_term:get(understudy_turn), Pace), Deadline) of
        later -> {stop, ejabberd_c2s:send(State, xmpp:serr_resource_constraint())};
        now -> State#{understudy_admitted => true}
    end.

%% Where the processors do not keep the pace, those who are logged in come first.
await(later, _Deadline) ->
    later;
await(Micros, Deadline) ->
    timer:sleep(Micros div 1000),
    case {erlang:statistics(total_run_queue_lengths) > ?BUSY, erlang:monotonic_time(microsecond)} of
        {false, _} -> now;
        {true, Now} when Now > Deadline -> later;
        {true, _} -> await(rand:uniform(?BUSY_WAIT_MICROS), Deadline)
    end.

turn(_Turn, undefined) ->
    later;
turn(Turn, Pace) ->
    Now = erlang:monotonic_time(microsecond),
    Next = atomics:get(Turn, 1),
    Own = max(Now, Next),
    if Own - Now > ?LONGEST_WAIT_MICROS -> later;
       true ->
           case atomics:compare_exchange(Turn, 1, Next, Own + 1000000 div Pace) of
               ok -> Own - Now;
               _Taken -> turn(Turn, Pace)
           end
    end.

opened(#{jid := #jid{luser = User}, socket := Socket} = State) ->
    {Home, Scram} = ejabberd_auth_understudy:account(User),
    ets:insert(?MODULE, #here{pid = self(), user = User, home = Home, scram = Scram,
                              address = address(xmpp_socket:sockname(Socket)),
                              inactive = is_map_key(understudy_inactive, State),
                              dual = is_map_key(understudy_dual, State)}),
    ?MODULE ! {watch, self(), User},
    Home == <<>> andalso (self() ! {understudy_end, homeless()}),
    State.

address({ok, {{0, 0, 0, 0, 0, 16#ffff, _, _} = Mapped, _Port}}) -> inet:ipv4_mapped_ipv6_address(Mapped);
address({ok, {_Unknown, 0}}) -> websocket;
address({ok, {Address, _Port}}) -> Address;
address(_Closed) -> none.

homeless() -> xmpp:serr_policy_violation(<<"No home is assigned to this user">>, <<"en">>).

copy(State, Former) -> maps:merge(State, maps:with([understudy_inactive, understudy_dual], Former)).

watch() ->
    receive
        {arrives, Pid} ->
            ets:insert(understudy_arriving, {Pid, monitor(process, Pid, [{tag, gave_up}])});
        {gave_up, _, process, Pid, _Why} ->
            ets:delete(understudy_arriving, Pid);
        {watch, Pid, User} ->
            [demonitor(Watch) || {_, Watch} <- ets:take(understudy_arriving, Pid)],
            monitor(process, Pid, [{tag, {ended, User}}]);
        {{ended, User}, _, process, Pid, _Why} ->
            ets:delete(?MODULE, Pid),
            %% A session that was killed has not taken itself out.
            case ejabberd_sm_understudy:lookup({User, Pid}) of
                [] -> ok;
                [Session] ->
                    ejabberd_sm_understudy:delete_session(Session),
                    understudy_link:lost([Session])
            end
    end,
    watch().

%% Sessions follow their users: to another home, and out when the user or the password is gone.
revise(Known) ->
    timer:sleep(?REVISE_MILLIS),
    case understudy_sql:once("SELECT revision FROM understudy_presence_setting") of
        {ok, Revision} when Revision /= Known ->
            Sessions = ets:tab2list(?MODULE),
            Users = understudy_sql:texts(lists:usort([One#here.user || One <- Sessions])),
            case understudy_sql:once(["SELECT name, home, CASE WHEN disabled OR suspended THEN 'disabled'"
                                      " ELSE scram END FROM understudy_presence_user"
                                      " JOIN unnest(", Users, ") name USING (name)"]) of
                {ok, Rows} ->
                    Accounts = maps:from_list([{Name, {Home, Scram}} || [Name, Home, Scram] <- Rows]),
                    [follow(One, maps:get(One#here.user, Accounts, none)) || One <- Sessions],
                    mod_roster_understudy:forget(),
                    mod_privacy_understudy:forget(),
                    ets_cache:clear(vcard_cache),
                    revise(case mod_shared_roster_understudy:reload() of true -> Revision; false -> Known end);
                _ -> revise(Known)
            end;
        _ -> revise(Known)
    end.

follow(#here{pid = Pid, scram = Scram}, {<<>>, Scram}) -> Pid ! {understudy_end, homeless()};
follow(#here{pid = Pid, scram = Scram}, {Home, Scram}) -> set(Pid, #here.home, Home);
follow(#here{pid = Pid}, none) -> Pid ! understudy_removed;
follow(#here{pid = Pid}, {_Home, Scram}) -> Pid ! {understudy_password, Scram}.

set(Pid, Field, Value) -> ets:update_element(?MODULE, Pid, {Field, Value}).

%% Returns the stored password with which the calling session was opened.
password() -> ets:lookup_element(?MODULE, self(), #here.scram).

set_password(Scram) -> set(self(), #here.scram, Scram).

%% What clients ask

sends({#iq{type = Type, sub_els = [#xmlel{name = Name} = Element]} = Iq, State} = Unchanged)
  when Type == get; Type == set ->
    case xmpp:get_ns(Element) of
        ?SPACE -> {stop, {drop, answer(Type, Name, Element, Iq, State)}};
        _ -> Unchanged
    end;
sends(Unchanged) ->
    Unchanged.

answer(get, <<"home">>, _, Iq, State) ->
    Name = ets:lookup_element(?MODULE, self(), #here.home),
    Told = maps:get(Name, mod_understudy:told(<<"homes">>), #{}),
    Home = #xmlel{name = <<"home">>,
                  attrs = [{<<"xmlns">>, ?SPACE}, {<<"name">>, Name} | maps:to_list(Told)]},
    ejabberd_c2s:send(State, xmpp:make_iq_result(Iq, Home));
answer(set, <<"inactive">>, _, Iq, State) ->
    case mod_understudy:told(<<"dual">>) andalso not is_map_key(pres_last, State) of
        true ->
            set(self(), #here.inactive, true),
            set(self(), #here.dual, true),
            ejabberd_c2s:send(State#{understudy_inactive => true, understudy_dual => true},
                              xmpp:make_iq_result(Iq));
        false ->
            xmpp_stream_in:send_error(State, Iq, xmpp:err_not_allowed())
    end;
answer(set, <<"activate">>, Element, Iq, State) ->
    case string:to_integer(fxml:get_tag_attr_s(<<"h">>, Element)) of
        {Handled, <<>>} when is_integer(Handled), Handled >= 0 ->
            Stream = fxml:get_tag_attr_s(<<"previd">>, Element),
            ejabberd_c2s:send(understudy_streams:settle(State, Stream, Handled),
                              xmpp:make_iq_result(Iq));
        _ ->
            xmpp_stream_in:send_error(State, Iq, xmpp:err_bad_request())
    end;
answer(_, _, _, Iq, State) ->
    xmpp_stream_in:send_error(State, Iq, xmpp:err_feature_not_implemented()).

appears({#presence{type = available} = Presence, #{understudy_inactive := true} = State}) ->
    set(self(), #here.inactive, false),
    {Presence, maps:remove(understudy_inactive, State)};
appears(Unchanged) ->
    Unchanged.

%% A session that has not appeared has nothing to resume, and would be counted for minutes.
closed(State, _Why) when not is_map_key(pres_last, State) -> State#{mgmt_timeout => 0};
closed(State, _Why) -> State.

%% Counting

has_sessions() -> ets:info(?MODULE, size) > 0.

%% Returns how many clients have connected and have no session yet.
arriving() -> ets:info(understudy_arriving, size).

count() ->
    Active = ets:select(?MODULE, ets:fun2ms(
        fun(#here{inactive = false, user = User, home = Home}) -> {User, Home} end)),
    More = fun(_User, Home, Sums) -> maps:update_with(Home, fun(N) -> N + 1 end, 1, Sums) end,
    #{active => length(Active),
      inactive => ets:select_count(?MODULE, ets:fun2ms(fun(#here{inactive = true}) -> true end)),
      going => going(),
      users => maps:fold(More, #{}, maps:from_list(Active))}.

going() -> ets:select_count(?MODULE, ets:fun2ms(fun(#here{going = Going}) -> Going /= no end)).

%% Sending away

%% Marks the sessions that are here now, so that a client which comes straight back is left alone.
%% `To' has the place for each home whose users are to go.
mark(To, Inactive) ->
    [set(Pid, #here.going, maps:get(Home, To))
     || #here{pid = Pid, home = Home, inactive = Rests, going = no} <- ets:tab2list(?MODULE),
        is_map_key(Home, To), Inactive orelse not Rests],
    going().

%% Marks the sessions at an address that does not move in a failover. Clients with dual
%% registration use such an address on purpose.
mark_strays(To, Virtual) ->
    [set(Pid, #here.going, maps:get(Home, To))
     || #here{pid = Pid, home = Home, address = Address, dual = false, going = no}
            <- ets:tab2list(?MODULE),
        is_map_key(Home, To), is_tuple(Address), not lists:member(Address, Virtual)],
    going().

%% A wave is smaller by those who still wait at the other server. One that is starting has no count.
wave(Least, Most) ->
    Partner = understudy_link:linked(partner),
    Waiting = [Count || {ok, Count} <- erpc:multicall(Partner, ?MODULE, arriving, [], ?ASK_MILLIS),
                        is_integer(Count)],
    wave(case Waiting of [Count] -> max(Least, Most - Count); _ -> Least end).

wave(Most) ->
    Marked = ets:fun2ms(fun(#here{pid = Pid, going = To}) when is_map(To) -> {Pid, To} end),
    case Most > 0 andalso ets:select(?MODULE, Marked, Most) of
        {Sessions, _More} ->
            [set(Pid, #here.going, sent) andalso leave(Pid, To) || {Pid, To} <- Sessions];
        _None -> ok
    end,
    going().

%% The local address of a WebSocket is not known.
cut(Address) ->
    [leave(Pid, nowhere)
     || #here{pid = Pid, address = Own} <- ets:tab2list(?MODULE),
        Own == Address orelse Own == websocket].

leave(Pid, To) ->
    Pid ! {understudy_leave, To, erlang:monotonic_time(millisecond) + ?PARTING_MILLIS}.

end_inactive() ->
    Why = xmpp:serr_policy_violation(<<"Dual registration is off here">>, <<"en">>),
    [Pid ! {understudy_end, Why} || #here{pid = Pid, inactive = true} <- ets:tab2list(?MODULE)].

info(State, {understudy_end, Why}) ->
    {stop, ejabberd_c2s:send(State, Why)};
info(State, {understudy_password, Scram}) ->
    %% The session that has changed the password stays.
    case password() of
        Scram -> {stop, State};
        _ -> {stop, ejabberd_c2s:send(State, xmpp:serr_not_authorized())}
    end;
info(#{jid := Jid} = State, understudy_removed) ->
    is_map_key(pres_last, State) andalso part(Jid),
    {stop, ejabberd_c2s:send(State, xmpp:serr_not_authorized())};
%% Smack and libstrophe do not resume after a stream error, so they would get unacknowledged
%% messages again. After a broken connection they report what they have handled.
info(State, {understudy_leave, To, Deadline} = Leave) ->
    Late = erlang:monotonic_time(millisecond) > Deadline,
    case understudy_streams:is_settled(State) of
        true when To == nowhere; map_get(conn, State) == websocket ->
            %% A redirect names a TCP port. A web client returns to its own URL.
            {stop, ejabberd_c2s:send(State, xmpp:serr_reset())};
        true ->
            #{<<"host">> := Host, <<"port">> := Port} = To,
            {stop, ejabberd_c2s:send(State, xmpp:serr_see_other_host({place(Host), Port}))};
        false when Late ->
            ejabberd_c2s:close(self(), closed),
            ejabberd_c2s:stop_async(self()),
            {stop, State#{mgmt_timeout => 0}};
        false ->
            erlang:send_after(?LOOK_MILLIS, self(), Leave),
            {stop, State#{understudy_leaving => true}}
    end;
info(State, _Other) ->
    State.

%% The roster by which ejabberd would tell contacts of the session's end has gone with its user.
part(#jid{luser = User} = Jid) ->
    spawn(fun() ->
        [ejabberd_router:route(#presence{type = unavailable, from = Jid, to = jid:decode(Contact)})
         || [Contact] <- understudy_sql:rows(["SELECT DISTINCT contact FROM understudy_presence_parted"
                                              " WHERE name = ", understudy_sql:text(User)])]
    end).

place(Host) ->
    case inet:parse_address(binary_to_list(Host)) of
        {ok, Address} -> Address;
        {error, _} -> Host
    end.
