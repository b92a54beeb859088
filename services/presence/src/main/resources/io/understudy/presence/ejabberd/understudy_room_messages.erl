%% Carries group chat messages through the room's archive. A message is stored before its sender is
%% acknowledged, and each occupant reads on from the last ID it has seen. So occupants lose nothing
%% while the room moves or the link between the servers is down.
-module(understudy_room_messages).

-export([start/1, incarnation/1, post/5, latest/1, read_after/3, history/4]).
-export([subscribe/1, unsubscribe/1, notify/2, notify_all/1, poll/1]).
-export([on_room_message/3]).

-include("xmpp.hrl").

-import(understudy_sql, [rows/1, text/1, texts/1]).

-define(BATCH, 100).
-define(DEFAULT_HISTORY, 20).
-define(MAX_HISTORY, 200).

-type room() :: binary().
%% Tells a room from others that had or will have its name. Empty if there is no such room.
-type incarnation() :: binary().
-type id() :: non_neg_integer().

-spec start(binary()) -> ok.
start(Host) ->
    Starter = self(),
    mod_understudy:keep(?MODULE, fun() ->
        ets:new(?MODULE, [named_table, public, ordered_set]),
        Starter ! {?MODULE, ready},
        timer:sleep(infinity)
    end),
    receive {?MODULE, ready} -> ok end,
    mod_understudy:add_hooks(Host, ?MODULE, [{muc_filter_message, on_room_message, 40}]).

-spec incarnation(room()) -> incarnation().
incarnation(Room) ->
    [[Incarnation]] = rows(["SELECT ", incarnation_of(text(Room))]),
    Incarnation.

incarnation_of(Name) ->
    ["coalesce((SELECT incarnation::text FROM muc_room WHERE name = ", Name,
     " AND host = ", text(understudy_rooms:domain()), "), '')"].

is_current(Room, Incarnation) -> [incarnation_of(text(Room)), " = nullif(", text(Incarnation), ", '')"].

%% Stores a message of an occupant who has voice. `State' is the sender's session, or none.
-spec post(room(), incarnation(), binary(), message(), map() | none) -> ok | destroyed.
post(Room, Incarnation, Nick, #message{from = From} = Original, State) ->
    %% Only the room may state an occupant's real address, or that a message is history.
    Message = xmpp:remove_subtag(xmpp:remove_subtag(Original, #muc_user{}), #delay{stamp = {0, 0, 0}}),
    Stanza = understudy_stanzas:encode(Message),
    Values = [text(One) || One <- [address(Room), jid:encode(jid:tolower(From)), Nick, Stanza]],
    case rows(["SELECT * FROM understudy_presence_send_to_room(",
               lists:join(",", [understudy_receipts:arguments(Message, State) | Values]), ") WHERE ",
               is_current(Room, Incarnation)]) of
        [[Previous, Id]] ->
            understudy_link:notify_room(Room, {understudy_room, Room, Incarnation, binary_to_integer(Previous),
                                               entry(Room, [Id, Nick, Stanza])}),
            ok;
        [] ->
            understudy_link:notify_room(Room, {understudy_room, Room}),
            case incarnation(Room) of
                Incarnation when Incarnation /= <<>> -> ok;
                _ -> destroyed
            end
    end.

%% A message gets as far as the room if its sender had not finished joining. ejabberd 24.12 also
%% passes private messages through this hook; they must stay out of the room's archive.
on_room_message(#message{type = groupchat, to = #jid{luser = Room, lresource = <<>>},
                         subject = Subject, body = Body} = Message, _, Nick)
  when Subject == []; Body /= [] ->
    case understudy_stanzas:is_stored(Message) of
        true ->
            post(Room, incarnation(Room), Nick, Message, none),
            {stop, drop};
        false ->
            Message
    end;
on_room_message(Message, _Room, _Nick) ->
    Message.

-spec latest(room()) -> id().
latest(Room) ->
    [[Id]] = rows(["SELECT understudy_presence_latest(", text(address(Room)), ")"]),
    binary_to_integer(Id).

%% Returns the next messages, and whether there may be more.
-spec read_after(room(), incarnation(), id()) -> {[{id(), message()}], boolean()}.
read_after(Room, Incarnation, Id) ->
    Entries = select(Room, Incarnation, ["timestamp > ", integer_to_list(Id), " ORDER BY timestamp"], ?BATCH),
    {Entries, length(Entries) == ?BATCH}.

%% Returns the messages up to an ID that a joining client has asked for (XEP-0045, 7.2.14).
-spec history(room(), incarnation(), id(), #muc_history{} | undefined) -> [message()].
history(Room, Incarnation, Last, Request) when Request == undefined; Request == #muc_history{} ->
    history(Room, Incarnation, Last, #muc_history{maxstanzas = ?DEFAULT_HISTORY});
history(Room, Incarnation, Last,
        #muc_history{maxchars = Chars, maxstanzas = Count, seconds = Seconds, since = Since}) ->
    Start = lists:max([0] ++ [os:system_time(microsecond) - Seconds * 1000000 || is_integer(Seconds)]
                          ++ [misc:now_to_usec(Since) || is_tuple(Since)]),
    %% Any number is less than the atom undefined.
    Newest = select(Room, Incarnation,
                    ["timestamp > ", integer_to_list(Start), " AND timestamp <= ",
                     integer_to_list(Last), " ORDER BY timestamp DESC"],
                    min(Count, ?MAX_HISTORY)),
    Jid = jid:make(Room, understudy_rooms:domain()),
    lists:reverse(within([misc:add_delay_info(Message, Jid, misc:usec_to_now(Id))
                          || {Id, Message} <- Newest], Chars)).

within([Message | Older], Chars) when is_integer(Chars) ->
    case Chars - byte_size(fxml:element_to_binary(xmpp:encode(Message))) of
        Left when Left >= 0 -> [Message | within(Older, Left)];
        _ -> []
    end;
within(Messages, _Chars) ->
    Messages.

select(Room, Incarnation, Condition, Limit) ->
    [entry(Room, Row) || Row <- rows(["SELECT timestamp, nick, xml FROM archive WHERE username = ",
                                      text(address(Room)), " AND ", is_current(Room, Incarnation),
                                      " AND ", Condition, " LIMIT ", integer_to_list(Limit)])].

entry(Room, [Id, Nick, Stanza]) ->
    Jid = jid:make(Room, understudy_rooms:domain()),
    Message = (understudy_stanzas:decode(Stanza))#message{from = jid:replace_resource(Jid, Nick)},
    {binary_to_integer(Id), xmpp:append_subtags(Message, [#stanza_id{by = Jid, id = Id}])}.

address(Room) -> <<Room/binary, "@", (understudy_rooms:domain())/binary>>.

%% The occupants on this server

-spec subscribe(room()) -> true.
subscribe(Room) -> ets:insert(?MODULE, {{Room, self()}}).

-spec unsubscribe(room()) -> true.
unsubscribe(Room) -> ets:delete(?MODULE, {Room, self()}).

-spec notify(room(), term()) -> term().
notify(Room, Event) -> [Pid ! Event || [Pid] <- ets:match(?MODULE, {{Room, '$1'}})].

-spec notify_all(term()) -> term().
notify_all(Event) -> [Pid ! Event || [Pid] <- lists:usort(ets:match(?MODULE, {{'_', '$1'}}))].

%% Finds messages and destructions whose notification was lost. Takes and returns each room's state.
-spec poll([[binary()]]) -> [[binary()]].
poll(Known) ->
    [ets:delete(?MODULE, Key) || {{_, Pid} = Key} <- ets:tab2list(?MODULE), not is_process_alive(Pid)],
    Rooms = lists:usort([Room || [Room] <- ets:match(?MODULE, {{'$1', '_'}})]),
    case Rooms /= [] andalso understudy_sql:once(
            ["SELECT room, understudy_presence_latest(room || ", text(address(<<>>)), "), ",
             incarnation_of("room"), " FROM unnest(", texts(Rooms), ") room"]) of
        {ok, Rows} ->
            [notify(Room, {understudy_room, Room, Incarnation, binary_to_integer(Id)})
             || [Room, Id, Incarnation] <- Rows -- Known],
            Rows;
        _ ->
            Known
    end.
