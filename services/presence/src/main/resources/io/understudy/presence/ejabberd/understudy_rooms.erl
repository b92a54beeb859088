%% Places group chat rooms. ejabberd's mod_muc runs them on the first group's active node, and
%% the other servers forward stanzas to it. When the rooms move, each session joins them again.
-module(understudy_rooms).

-export([start/1, domain/0, is_active/0, set_active/1, moved/0, announce/1, remove_occupant/1]).
-export([on_route/1, on_create/4, on_presence/3, on_iq/2]).

-include("xmpp.hrl").
-include("mod_muc_room.hrl").

-define(MAX_ROOMS, 5000).

%% A room must survive a failover, and its messages reach occupants through its archive.
-define(FIXED_OPTIONS, #{<<"muc#roomconfig_persistentroom">> => <<"1">>, <<"mam">> => <<"1">>,
                         <<"muc#roomconfig_enablearchiving">> => <<"1">>,
                         <<"allow_subscription">> => <<"0">>}).

-spec start(binary()) -> ok.
start(Host) ->
    mod_understudy:keep(?MODULE, fun loop/0),
    ejabberd_hooks:add(filter_packet, ?MODULE, on_route, 50),
    mod_understudy:add_hooks(Host, ?MODULE,
                             [{check_create_room, on_create, 40}, {muc_filter_presence, on_presence, 40},
                              {muc_process_iq, on_iq, 40}]).

-spec domain() -> binary().
domain() -> <<"conference.", (mod_understudy:host())/binary>>.

%% Called when this node becomes the active one, or stops being it.
-spec set_active(boolean()) -> term().
set_active(IsActive) -> ?MODULE ! {active, IsActive}.

%% Called when this server learns that the rooms are elsewhere. Their new server may have asked the
%% sessions here to join before that.
-spec moved() -> term().
moved() -> ?MODULE ! rejoin.

%% Makes the sessions of a newly linked server join again, if the rooms are here.
-spec announce(node()) -> term().
announce(Node) -> is_active() andalso send(Node, rejoin).

%% Removes a session that was lost from all rooms.
-spec remove_occupant(jid()) -> term().
remove_occupant(#jid{luser = User, lserver = Host} = Jid) ->
    is_active() andalso
        [ejabberd_router:route(#presence{type = unavailable, from = Jid, to = jid:make(Room, Domain)})
         || {Room, Domain} <- mod_muc:get_online_rooms_by_user(Host, User, Host)].

-spec is_active() -> boolean().
is_active() -> mod_understudy:told(<<"active">>) == true.

send(Node, Message) -> erlang:send({?MODULE, Node}, Message, [noconnect]).

loop() ->
    receive
        {route, #iq{to = #jid{luser = <<>>}} = Iq} ->
            spawn(fun() -> route_forwarded(Iq) end);
        {route, Packet} ->
            route_forwarded(Packet);
        rejoin ->
            understudy_room_messages:notify_all(understudy_rejoin);
        {active, true} ->
            [send(Node, rejoin) || Node <- [node() | nodes()]];
        {active, false} ->
            %% A room that stops properly would tell its occupants that they are removed.
            [exit(Pid, kill) || {_, _, Pid} <- mod_muc:get_online_rooms(domain())],
            %% If the other server heard of the move first, the sessions here rejoined these rooms.
            self() ! rejoin
    end,
    loop().

route_forwarded(Packet) -> ejabberd_router:route(xmpp:put_meta(Packet, understudy_forwarded, true)).

on_route(drop) ->
    drop;
on_route(Packet) ->
    case (xmpp:get_to(Packet))#jid.lserver == domain() of
        true -> route(Packet, is_active(), understudy_link:linked(rooms));
        false -> Packet
    end.

route(Packet, true, _Nodes) ->
    is_listing(Packet) andalso load_rooms(),
    Packet;
route(Packet, false, Nodes) ->
    case Nodes /= [] andalso not xmpp:get_meta(Packet, understudy_forwarded, false) of
        true -> send(hd(Nodes), {route, Packet});
        false -> refuse(Packet)
    end,
    {stop, drop}.

%% Presence needs no answer: the session repeats it when the rooms are reachable again.
refuse(#presence{}) ->
    ok;
refuse(#message{} = Message) when Message#message.subject == [], Message#message.body == [] ->
    understudy_stanzas:is_stored(Message) andalso bounce(Message);
refuse(Packet) ->
    bounce(Packet).

bounce(Packet) ->
    Text = <<"The room is not reachable from this server; try again shortly">>,
    ejabberd_router:route_error(Packet, xmpp:err_remote_server_timeout(Text, <<"en">>)).

is_listing(#iq{type = get, to = #jid{luser = <<>>}} = Iq) -> xmpp:has_subtag(Iq, #disco_items{});
is_listing(_Packet) -> false.

%% mod_muc lists only running rooms, and a room starts when it is first used.
load_rooms() ->
    [mod_muc:unhibernate_room(mod_understudy:host(), domain(), Room)
     || [Room] <- understudy_sql:rows("SELECT name FROM muc_room"),
        mod_muc:find_online_room(Room, domain()) == error].

on_create(IsAllowed, _Host, _Room, _Domain) ->
    [[Count]] = understudy_sql:rows("SELECT count(*) FROM muc_room"),
    IsAllowed andalso binary_to_integer(Count) < ?MAX_ROOMS.

%% A moderated room of ejabberd 23.01 admits anyone who once had a role in it, even after a ban or
%% the end of the membership.
on_presence(#presence{type = available, from = From} = Presence, #state{config = Config} = Room, _Nick) ->
    case mod_muc_room:get_affiliation(From, Room) of
        outcast ->
            deny(Presence, xmpp:err_forbidden(<<"You are banned from this room">>, <<"en">>));
        none when Config#config.members_only ->
            deny(Presence, xmpp:err_registration_required(<<"This room is for members only">>, <<"en">>));
        _ ->
            with_password(Presence, Config)
    end;
on_presence(Presence, _Room, _Nick) ->
    Presence.

%% An occupant stays through a move, even if the password has changed since the join.
with_password(#presence{meta = #{understudy_rejoin := true}} = Presence,
              #config{password_protected = true, password = Password}) ->
    xmpp:set_subtag(Presence, #muc{password = Password});
with_password(Presence, _Config) ->
    Presence.

deny(Presence, Error) ->
    ejabberd_router:route_error(Presence, Error),
    {stop, drop}.

on_iq(#iq{type = set, sub_els = [#muc_owner{config = #xdata{fields = Fields} = Form} = Owner]} = Iq,
      _Room) ->
    Iq#iq{sub_els = [Owner#muc_owner{config = Form#xdata{fields = [fixed(One) || One <- Fields]}}]};
%% mod_mam would show the archive to a user who does not know the room's password.
on_iq(#iq{from = From, sub_els = [#mam_query{}]} = Iq,
      #state{config = #config{password_protected = true}} = Room) ->
    case mod_muc_room:is_occupant_or_admin(From, Room) of
        true -> Iq;
        false -> {stop, xmpp:make_error(Iq, xmpp:err_forbidden())}
    end;
on_iq(Iq, _Room) ->
    Iq.

fixed(#xdata_field{var = Name} = Field) ->
    case ?FIXED_OPTIONS of
        #{Name := Value} -> Field#xdata_field{values = [Value]};
        _ -> Field
    end.
