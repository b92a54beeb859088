%% Tracks the rooms that a session has joined. The room grants nickname and role by presence. With
%% them the session reads and writes the room's messages, and joins again when the room has moved.
-module(understudy_occupant).

-export([start/1]).
-export([on_send/1, on_receive/1, on_info/2, on_copy/2]).

-include("xmpp.hrl").

%% Occupants who have not joined again this long after a move are shown as gone.
-define(GRACE_MILLIS, 10000).
-define(MAX_ROOMS, 200).

-record(occupancy,
        {request :: presence(),
         phase = joining :: joining | rejoining | joined,
         %% Of the room that was joined; empty until that exists.
         incarnation :: binary(),
         nick :: binary() | undefined,
         role = none :: atom(),
         %% The last archive ID that was sent to the client.
         cursor :: non_neg_integer() | undefined,
         occupants = #{} :: #{binary() => present | unconfirmed}}).

-spec start(binary()) -> ok.
start(Host) ->
    mod_understudy:add_hooks(
        Host, ?MODULE,
        [{user_send_packet, on_send, 80}, {user_receive_packet, on_receive, 80},
         {c2s_handle_info, on_info, 40}, {c2s_copy_session, on_copy, 50}]).

%% From the client

on_send({Packet, State} = Unchanged) when is_tuple(Packet) ->
    case room_of(xmpp:get_to(Packet)) of
        none -> Unchanged;
        Room -> sent(Packet, Room, find(Room, State), State)
    end;
on_send(Unchanged) ->
    Unchanged.

sent(#presence{type = available} = Presence, Room, none, State) ->
    case map_size(rooms(State)) < ?MAX_ROOMS of
        true ->
            understudy_room_messages:subscribe(Room),
            Incarnation = understudy_room_messages:incarnation(Room),
            {Presence, store(Room, #occupancy{request = Presence, incarnation = Incarnation}, State)};
        false ->
            Error = xmpp:err_resource_constraint(<<"Too many rooms are joined">>, <<"en">>),
            {stop, {drop, xmpp_stream_in:send_error(State, Presence, Error)}}
    end;
sent(#presence{type = available} = Presence, Room, #occupancy{request = Former} = Known, State) ->
    Next = case {xmpp:get_subtag(Presence, #muc{}), xmpp:get_subtag(Former, #muc{})} of
               {false, false} -> Known#occupancy{request = Presence};
               {false, Join} -> Known#occupancy{request = xmpp:set_subtag(Presence, Join)};
               %% The client joins again, and expects history and subject again.
               _ -> Known#occupancy{request = Presence, phase = joining}
           end,
    {Presence, store(Room, Next, State)};
sent(#presence{type = unavailable} = Presence, Room, _Occupancy, State) ->
    {Presence, leave(Room, State)};
sent(#message{type = groupchat, to = #jid{lresource = <<>>}, subject = Subject, body = Body} = Message,
     Room, #occupancy{nick = Nick, role = Role, incarnation = Incarnation} = Known, State)
  when Role == participant orelse Role == moderator, Subject == [] orelse Body /= [] ->
    case understudy_stanzas:is_stored(Message) of
        true ->
            Post = fun() -> understudy_room_messages:post(Room, Incarnation, Nick, Message, State) end,
            case understudy_sql:or_end(Post) of
                ok ->
                    {stop, {drop, understudy_receipts:remember(State)}};
                destroyed ->
                    Left = destroyed(Room, Known, State),
                    {stop, {drop, xmpp_stream_in:send_error(Left, Message, xmpp:err_item_not_found())}}
            end;
        false ->
            {Message, State}
    end;
sent(Packet, _Room, _Occupancy, State) ->
    {Packet, State}.

%% From the room

on_receive({Packet, State} = Unchanged) when is_tuple(Packet) ->
    case room_of(xmpp:get_from(Packet)) of
        none -> Unchanged;
        Room -> received(without_password(Packet), Room, find(Room, State), State)
    end;
on_receive(Unchanged) ->
    Unchanged.

%% The room still lists an earlier session with this address.
received(#presence{type = available, from = From, to = To}, _Room, none, State) ->
    ejabberd_router:route(#presence{type = unavailable, from = To, to = jid:remove_resource(From)}),
    {stop, {drop, State}};
received(#presence{type = available, from = #jid{lresource = Nick}} = Presence, Room,
         #occupancy{nick = Own, occupants = Occupants} = Known, State) when Nick /= <<>> ->
    Seen = Known#occupancy{occupants = Occupants#{Nick => present}},
    Next = case {xmpp:get_subtag(Presence, #muc_user{}), Nick == Own orelse has_code(Presence, 110)} of
               {#muc_user{items = [#muc_item{role = Role} | _]}, true} ->
                   admitted(Room, Seen#occupancy{nick = Nick, role = Role});
               _ ->
                   Seen
           end,
    {Presence, store(Room, Next, State)};
received(#presence{type = unavailable, from = #jid{lresource = Nick}} = Presence, Room,
         #occupancy{nick = Own, occupants = Occupants} = Known, State) ->
    HasLeft = Nick == Own andalso has_code(Presence, 110) andalso not has_code(Presence, 303),
    case HasLeft orelse is_destruction(Presence) of
        true -> {Presence, leave(Room, State)};
        false ->
            {Presence, store(Room, Known#occupancy{occupants = maps:remove(Nick, Occupants)}, State)}
    end;
received(#presence{type = error} = Presence, Room, #occupancy{nick = undefined}, State) ->
    {Presence, leave(Room, State)};
received(#presence{type = error, to = To}, Room, #occupancy{phase = rejoining, nick = Nick}, State) ->
    {departure(Room, Nick, To, [110, 333]), leave(Room, State)};
received(#presence{type = error} = Presence, Room, #occupancy{phase = joining}, State) ->
    {Presence, leave(Room, State)};
%% The subject ends the join sequence. The history comes just before it.
received(#message{type = groupchat, subject = [_ | _], body = []} = Subject, Room,
         #occupancy{phase = joining, nick = Nick, request = Request} = Known, State)
  when Nick /= undefined ->
    Latest = understudy_room_messages:latest(Room),
    Wanted = case xmpp:get_subtag(Request, #muc{}) of
                 #muc{history = History} -> History;
                 false -> undefined
             end,
    Earlier = understudy_room_messages:history(Room, Known#occupancy.incarnation, Latest, Wanted),
    Next = lists:foldl(fun send/2, State, Earlier),
    {Subject, store(Room, Known#occupancy{phase = joined, cursor = Latest}, Next)};
received(#message{type = groupchat, subject = [_ | _], body = []} = Subject, Room,
         #occupancy{phase = rejoining} = Known, State) ->
    {Subject, store(Room, Known#occupancy{phase = joined}, State)};
received(Packet, _Room, _Occupancy, State) ->
    {Packet, State}.

%% An error returns the request, to which the room has added its password.
without_password(#presence{meta = #{understudy_rejoin := true}} = Presence) ->
    xmpp:remove_subtag(Presence, #muc{});
without_password(Packet) ->
    Packet.

admitted(Room, #occupancy{incarnation = <<>>} = Known) ->
    Known#occupancy{incarnation = understudy_room_messages:incarnation(Room)};
admitted(_Room, Known) ->
    Known.

is_destruction(Presence) ->
    case xmpp:get_subtag(Presence, #muc_user{}) of
        #muc_user{destroy = #muc_destroy{}} -> true;
        _ -> false
    end.

has_code(Presence, Code) ->
    case xmpp:get_subtag(Presence, #muc_user{}) of
        #muc_user{status_codes = Codes} -> lists:member(Code, Codes);
        false -> false
    end.

%% From this server

%% The process of a resumed session has handed its rooms over.
on_info(#{mgmt_state := resumed} = State, Event)
  when Event == understudy_rejoin; element(1, Event) == understudy_room ->
    {stop, State};
on_info(State, understudy_rejoin) ->
    {stop, maps:fold(fun rejoin/3, State, rooms(State))};
on_info(State, Event) when element(1, Event) == understudy_room ->
    Room = element(2, Event),
    case find(Room, State) of
        #occupancy{cursor = Cursor} = Known when Cursor /= undefined ->
            {stop, handle(Event, Room, Known, State)};
        _ ->
            {stop, State}
    end;
on_info(State, _Other) ->
    State.

handle({_, _, Same, Cursor, {Id, Message}}, Room, #occupancy{incarnation = Same, cursor = Cursor} = Known, State) ->
    store(Room, Known#occupancy{cursor = Id}, send(Message, State));
handle({_, _, Same, _, {Id, _}}, _Room, #occupancy{incarnation = Same, cursor = Cursor}, State) when Id =< Cursor ->
    State;
handle({_, _, Same, Id}, _Room, #occupancy{incarnation = Same, cursor = Cursor}, State) when Id =< Cursor ->
    State;
handle({_, _, grace_over}, Room, #occupancy{phase = joined, occupants = Occupants} = Known,
       #{jid := Jid} = State) ->
    Gone = [Nick || {Nick, unconfirmed} <- maps:to_list(Occupants)],
    Next = lists:foldl(fun(Nick, Sending) ->
                           ejabberd_c2s:send(Sending, departure(Room, Nick, Jid, []))
                       end, State, Gone),
    store(Room, Known#occupancy{occupants = maps:without(Gone, Occupants)}, Next);
handle(_Event, Room, #occupancy{cursor = Cursor} = Known, State) ->
    {Entries, More} = understudy_room_messages:read_after(Room, Known#occupancy.incarnation, Cursor),
    More andalso (self() ! {understudy_room, Room}),
    Next = lists:foldl(fun send/2, State, [Message || {_, Message} <- Entries]),
    case Entries == [] andalso is_destroyed(Room, Known) of
        true -> destroyed(Room, Known, Next);
        false -> store(Room, Known#occupancy{cursor = lists:max([Cursor | [Id || {Id, _} <- Entries]])}, Next)
    end.

is_destroyed(Room, #occupancy{incarnation = Incarnation}) ->
    Incarnation == <<>> orelse Incarnation /= understudy_room_messages:incarnation(Room).

%% Ends an occupancy whose room could not say that it was destroyed.
destroyed(Room, #occupancy{nick = Nick}, #{jid := Jid} = State) ->
    #presence{sub_els = [Details]} = Departure = departure(Room, Nick, Jid, [110]),
    ejabberd_c2s:send(leave(Room, State), Departure#presence{sub_els = [Details#muc_user{destroy = #muc_destroy{}}]}).

rejoin(_Room, #occupancy{phase = joining, request = Request}, State) ->
    ejabberd_router:route(Request),
    State;
rejoin(Room, Known, State) ->
    case is_destroyed(Room, Known) of
        true -> destroyed(Room, Known, State);
        false -> join_again(Room, Known, State)
    end.

join_again(Room, #occupancy{request = #presence{to = To} = Request, nick = Nick} = Known, State) ->
    Join = case xmpp:has_subtag(Request, #muc{}) of
               true -> Request;
               false -> xmpp:set_subtag(Request, #muc{})
           end,
    ejabberd_router:route(xmpp:put_meta(Join#presence{to = jid:replace_resource(To, Nick)}, understudy_rejoin, true)),
    erlang:send_after(?GRACE_MILLIS, self(), {understudy_room, Room, grace_over}),
    Unconfirmed = maps:map(fun(_, _) -> unconfirmed end, Known#occupancy.occupants),
    store(Room, Known#occupancy{phase = rejoining, occupants = Unconfirmed}, State).

on_copy(State, Previous) ->
    Rooms = rooms(Previous),
    [understudy_room_messages:subscribe(Room) andalso (self() ! {understudy_room, Room})
     || Room <- maps:keys(Rooms)],
    State#{understudy_rooms => Rooms}.

send(Message, #{jid := Jid, lserver := Host} = State) ->
    Addressed = xmpp:put_meta(Message#message{to = Jid}, understudy_mail, true),
    case ejabberd_hooks:run_fold(privacy_check_packet, Host, allow, [State, Addressed, in]) of
        allow -> ejabberd_c2s:send(State, Addressed);
        deny -> State
    end.

departure(Room, Nick, To, Codes) ->
    #presence{type = unavailable, from = jid:make(Room, understudy_rooms:domain(), Nick), to = To,
              sub_els = [#muc_user{items = [#muc_item{affiliation = none, role = none}],
                                   status_codes = Codes}]}.

room_of(#jid{luser = Room, lserver = Domain}) when Room /= <<>> ->
    case understudy_rooms:domain() of
        Domain -> Room;
        _ -> none
    end;
room_of(_Other) ->
    none.

rooms(State) -> maps:get(understudy_rooms, State, #{}).

find(Room, State) -> maps:get(Room, rooms(State), none).

store(Room, Occupancy, State) -> State#{understudy_rooms => (rooms(State))#{Room => Occupancy}}.

leave(Room, State) ->
    understudy_room_messages:unsubscribe(Room),
    State#{understudy_rooms => maps:remove(Room, rooms(State))}.
