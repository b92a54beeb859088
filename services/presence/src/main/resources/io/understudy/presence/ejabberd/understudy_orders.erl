%% The presence service gives orders on standard input and reads answers on standard output, one
%% object of JSON a line. No order waits for the database. The server ends when the service does.
-module(understudy_orders).

-export([start/0]).

start() ->
    mod_understudy:keep(?MODULE, fun() ->
        process_flag(priority, high),
        Port = open_port({fd, 0, 1}, [binary, eof, {line, 1 bsl 20}]),
        say(Port, #{id => 0, version => ejabberd_option:version()}),
        loop(Port, [])
    end).

loop(Port, Listening) ->
    receive
        {Port, {data, {eol, Line}}} ->
            #{<<"id">> := Id, <<"order">> := Order, <<"with">> := With} = decode(Line),
            {Answer, Now} = obey(Order, With, Listening),
            say(Port, Answer#{id => Id}),
            loop(Port, Now);
        {Port, eof} ->
            erlang:halt(0)
    end.

say(Port, Answer) -> port_command(Port, [encode(Answer), $\n]).

%% From 24.06 ejabberd wraps its JSON library, and on Erlang 27 it comes without jiffy.
decode(Text) -> call_first([{misc, json_decode, [Text]}, {jiffy, decode, [Text, [return_maps]]}]).

encode(Term) -> call_first([{misc, json_encode, [Term]}, {jiffy, encode, [Term]}]).

call_first([{Module, Function, Arguments} | Others]) ->
    case Others == [] orelse erlang:function_exported(Module, Function, length(Arguments)) of
        true -> apply(Module, Function, Arguments);
        false -> call_first(Others)
    end.

obey(<<"tell">>, Told, Listening) ->
    Former = persistent_term:get(understudy_told, #{}),
    persistent_term:put(understudy_told, Told),
    Wanted = maps:get(<<"listen">>, Told),
    Now = listen(Wanted, Listening),
    Told == Former orelse changed(Former, Told),
    {#{links => [atom_to_binary(Node) || Node <- nodes()], deaf => Wanted -- Now,
       queriesFail => understudy_sql:is_failing()}, Now};
obey(<<"count">>, _, Listening) ->
    {understudy_homes:count(), Listening};
obey(<<"mark">>, #{<<"to">> := To, <<"inactive">> := Inactive}, Listening) ->
    {#{going => understudy_homes:mark(To, Inactive)}, Listening};
obey(<<"markStrays">>, #{<<"to">> := To, <<"addresses">> := Virtual}, Listening) ->
    {#{going => understudy_homes:mark_strays(To, [address(One) || One <- Virtual])}, Listening};
obey(<<"wave">>, #{<<"least">> := Least, <<"most">> := Most}, Listening) ->
    {#{going => understudy_homes:wave(Least, Most)}, Listening}.

changed(Former, #{<<"database">> := Database, <<"addresses">> := Addresses} = Told) ->
    Database == maps:get(<<"database">>, Former, null) orelse understudy_sql:move(Database),
    Active = maps:get(<<"active">>, Told),
    Active == maps:get(<<"active">>, Former, false) orelse understudy_rooms:set_active(Active),
    Rooms = maps:get(<<"rooms">>, Told),
    Rooms == <<>> orelse Rooms == maps:get(<<"rooms">>, Former, <<>>) orelse understudy_rooms:moved(),
    %% A connection to an address that has left would be kept until its pings ran out.
    lists:foreach(fun(Left) -> understudy_homes:cut(address(Left)) end,
                  maps:get(<<"addresses">>, Former, []) -- Addresses),
    maps:get(<<"dual">>, Told) orelse understudy_homes:end_inactive().

%% Returns the addresses at which it listens now, beside those of its configuration.
listen(Wanted, Listening) ->
    Listeners = ejabberd_option:listen(),
    Now = [One || One <- Wanted,
                  lists:member(One, Listening) orelse add_listeners(address(One), Listeners)],
    %% ejabberd's delete_listener knows only those of the configuration.
    [supervisor:Step(ejabberd_listener, {Port, address(One), tcp})
     || One <- lists:usort(Listening ++ Wanted) -- Now, {{Port, Own, tcp}, _, _} <- Listeners,
        Own /= address(One), Step <- [terminate_child, delete_child]],
    Now.

add_listeners(Address, Listeners) ->
    lists:all(fun({{Port, _, tcp}, Module, Options}) ->
                  ejabberd_listener:add_listener({Port, Address, tcp}, Module, Options#{ip => Address}) == ok
              end, Listeners).

address(Text) ->
    {ok, Address} = inet:parse_address(binary_to_list(Text)),
    Address.
