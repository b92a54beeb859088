%% The links between the servers of all groups: they carry sessions over, and tell contacts of those
%% that were lost with another server and did not come back.
-module(understudy_link).

-export([start/0, linked/1, is_complete/0, changed/2, wake/1, wake_after_changes/1, notify_room/2,
         lost/1, key/3, on_send/1]).

-include("xmpp.hrl").
-include("ejabberd_sm.hrl").

-define(SESSIONS, ejabberd_sm_understudy).
-define(CONFIRM_MILLIS, 500).
-define(DIAL_MILLIS, 500).
-define(REPEAT_MILLIS, 1000).
-define(MAX_DIRECTED, 200).

%% A user who is back within this time is never shown as gone.
-define(GRACE_MILLIS, 5000).

start() ->
    mod_understudy:add_hooks(mod_understudy:host(), ?MODULE, [{user_send_packet, on_send, 85}]),
    mod_understudy:keep(?MODULE, fun() ->
        process_flag(priority, high),
        process_flag(message_queue_data, off_heap),
        net_kernel:monitor_nodes(true),
        [self() ! {nodeup, Node} || Node <- nodes()],
        loop([])
    end),
    mod_understudy:keep(understudy_dialling, fun dial/0).

%% Returns, as a list of at most one, the linked server that has a role: `partner' is the other one
%% of this group, and `rooms' the one to which stanzas for rooms are forwarded.
-spec linked(partner | rooms) -> [node()].
linked(Role) ->
    Name = mod_understudy:told(atom_to_binary(Role)),
    [Node || Node <- nodes(), atom_to_binary(Node) == Name].

%% Returns whether there are other servers, and all of them are linked.
-spec is_complete() -> boolean().
is_complete() -> nodes() /= [] andalso peers() -- nodes() == [].

peers() ->
    case mod_understudy:told(<<"peers">>) of
        undefined -> nodes();
        Names -> [binary_to_atom(Name) || Name <- Names]
    end.

%% A session of this server has changed; the caller may wait a moment until the others know.
changed(Key, Wait) ->
    case {whereis(?MODULE), Wait andalso nodes() /= []} of
        {undefined, _} ->
            ok;
        {Link, false} ->
            Link ! {changed, Key, none},
            ok;
        {Link, true} ->
            Alias = alias(),
            Link ! {changed, Key, Alias},
            await_known(Alias, length(nodes()), erlang:monotonic_time(millisecond) + ?CONFIRM_MILLIS),
            unalias(Alias),
            flush(Alias)
    end.

await_known(_Alias, 0, _Deadline) ->
    ok;
await_known(Alias, Count, Deadline) ->
    receive {Alias, known} -> await_known(Alias, Count - 1, Deadline)
    after max(0, Deadline - erlang:monotonic_time(millisecond)) -> ok
    end.

flush(Alias) -> receive {Alias, known} -> flush(Alias) after 0 -> ok end.

%% A user's sessions at all servers look for mail.
wake(User) ->
    understudy_delivery:wake(User),
    [erlang:send({?MODULE, Node}, {wake, User}, [noconnect, nosuspend]) || Node <- nodes()],
    ok.

%% As wake/1, but the other servers first learn of the changes that this one has reported.
wake_after_changes(User) -> [Link ! {wake_all, User} || Link <- [whereis(?MODULE)], is_pid(Link)].

%% Sends an event to a room's occupants at all servers.
notify_room(Room, Event) ->
    understudy_room_messages:notify(Room, Event),
    [erlang:send({?MODULE, Node}, {room, Room, Event}, [noconnect, nosuspend]) || Node <- nodes()].

%% Sessions have ended without a word to their users' contacts.
lost(Sessions) ->
    [understudy_delivery:wake(User) || #session{us = {User, _}} <- Sessions],
    spawn(fun() ->
        timer:sleep(?GRACE_MILLIS),
        lists:foreach(fun show_gone/1, Sessions)
    end).

%% TLS asks for the key that all nodes have.
key(psk, _Identity, File) -> file:read_file(File).

%% `Peers' have been sent all sessions, and are sent each change.
loop(Peers) ->
    receive
        {changed, Key, Alias} ->
            [send(Peer, {session, Key, ?SESSIONS:lookup(Key), Alias}) || Peer <- Peers],
            loop(Peers);
        {session, Key, Session, Alias} ->
            ?SESSIONS:store(Key, Session),
            Alias == none orelse erlang:send(Alias, {Alias, known}, [noconnect]),
            loop(Peers);
        {wake, User} ->
            understudy_delivery:wake(User),
            loop(Peers);
        {wake_all, User} ->
            wake(User),
            loop(Peers);
        {room, Room, Event} ->
            understudy_room_messages:notify(Room, Event),
            loop(Peers);
        {nodeup, Node} ->
            send(Node, {hello, node(), ?SESSIONS:of_node(node()), first}),
            loop(lists:usort([Node | Peers]));
        {hello, Node, Sessions, Turn} ->
            %% The other link may not have been there yet for this one's first word.
            Turn == first andalso send(Node, {hello, node(), ?SESSIONS:of_node(node()), second}),
            meet(Node, Sessions),
            Turn == second andalso understudy_rooms:announce(Node),
            loop(lists:usort([Node | Peers]));
        {nodedown, Node} ->
            mod_roster_understudy:forget(),
            lost(remove(Node)),
            loop(Peers -- [Node]);
        _FromANewerRelease ->
            loop(Peers)
    end.

send(Node, Message) -> erlang:send({?MODULE, Node}, Message, [noconnect]).

meet(Node, Sessions) ->
    Known = remove(Node),
    [?SESSIONS:store(?SESSIONS:key(One), [One]) || One <- Sessions],
    mod_roster_understudy:forget(),
    mod_privacy_understudy:forget(),
    lists:foreach(fun resolve_conflict/1, Sessions),
    %% The users over there have heard nothing of those here for a while.
    Known == [] andalso Sessions /= [] andalso
        [ejabberd_c2s:resend_presence(Pid)
         || #session{sid = {_, Pid}} <- ?SESSIONS:of_node(node())].

%% While the link was down, both servers may have bound one address. The newer session stays, and
%% repeats its presence once the end of the older one has been announced.
resolve_conflict(#session{sid = Remote, usr = {User, _, _} = Address}) ->
    [case Local < Remote of
         true -> ejabberd_c2s:route(Pid, replaced);
         false -> timer:apply_after(?REPEAT_MILLIS, ejabberd_c2s, resend_presence, [Pid])
     end
     || #session{sid = {_, Pid} = Local, usr = Own} <- ?SESSIONS:of_user(User),
        node(Pid) == node(), Own == Address].

remove(Node) ->
    Sessions = ?SESSIONS:of_node(Node),
    [?SESSIONS:store(?SESSIONS:key(One), []) || One <- Sessions],
    Sessions.

%% Publishes with a session whom it has sent directed presence.
on_send({#presence{type = available, to = #jid{luser = Other, lserver = Host} = To},
         #{jid := #jid{luser = User, lserver = Host, lresource = Resource}}} = Unchanged)
  when Other /= <<>>, Other /= User ->
    Known = directed(?SESSIONS:lookup({User, self()})),
    lists:member(To, Known) orelse
        ejabberd_sm:set_user_info(User, Host, Resource, understudy_directed, lists:sublist([To | Known], ?MAX_DIRECTED)),
    Unchanged;
on_send(Unchanged) ->
    Unchanged.

directed(Sessions) ->
    [To || #session{info = Info} <- Sessions, To <- proplists:get_value(understudy_directed, Info, [])].

show_gone(#session{usr = {User, Host, _} = Address, priority = Priority} = Lost) ->
    Jid = jid:make(Address),
    Successors = fun() ->
        [One || #session{usr = Same, priority = Now} = One <- ?SESSIONS:of_user(User),
                Same == Address, is_integer(Now) orelse not is_integer(Priority)]
    end,
    Successors() == [] andalso understudy_rooms:remove_occupant(Jid),
    Contacts = [Contact
                || is_integer(Priority), Successors() == [] orelse directed([Lost]) /= [],
                   #roster_item{jid = Contact, subscription = Kind} <-
                       ejabberd_hooks:run_fold(roster_get, Host, [], [{User, Host}]),
                   Kind == both orelse Kind == from],
    Back = Successors(),
    Others = [To || To <- directed([Lost]) -- directed(Back), not lists:member(jid:remove_resource(To), Contacts)],
    Subscribers = [To || Back == [], is_integer(Priority), To <- [jid:remove_resource(Jid) | Contacts]],
    [ejabberd_router:route(#presence{type = unavailable, from = Jid, to = To}) || To <- Others ++ Subscribers].

%% A host that is down keeps its call waiting for seconds, and must not delay the others.
dial() ->
    Peers = peers(),
    lists:foreach(fun erlang:disconnect_node/1, nodes() -- Peers),
    [spawn(net_kernel, connect_node, [Peer]) || Peer <- Peers -- nodes()],
    timer:sleep(?DIAL_MILLIS),
    dial().
