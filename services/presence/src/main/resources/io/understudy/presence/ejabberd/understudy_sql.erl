%% A session waits for the database through a failover. ejabberd would take an error for an answer:
%% for a wrong password, for an empty roster, for a subscription that needs no keeping.
-module(understudy_sql).

-export([rows/1, once/1, transaction/1, patiently/1, or_end/1, text/1, texts/1, move/1]).

-include_lib("kernel/include/logger.hrl").

%% Longer than the worst failover of the profile classic.
-define(PATIENCE_MILLIS, 120000).
-define(PAUSE_MILLIS, 200).

%% The statement must be one that may be repeated.
rows(Sql) -> patiently(fun() -> once(Sql) end).

once(Sql) ->
    case ejabberd_sql:sql_query(mod_understudy:host(), [Sql]) of
        {selected, _Columns, Rows} -> {ok, Rows};
        Failure -> {again, Failure}
    end.

%% Repeats a transaction of one of ejabberd's backends until it is committed.
transaction(Work) ->
    patiently(fun() ->
        case Work() of
            {atomic, _} = Done -> {ok, Done};
            Failure -> {again, Failure}
        end
    end).

patiently(Try) -> patiently(Try, erlang:monotonic_time(millisecond) + ?PATIENCE_MILLIS).

patiently(Try, Deadline) ->
    case {Try(), erlang:monotonic_time(millisecond) < Deadline} of
        {{ok, Result}, _} ->
            Result;
        {{again, _}, true} ->
            timer:sleep(?PAUSE_MILLIS div 2 + rand:uniform(?PAUSE_MILLIS)),
            patiently(Try, Deadline);
        {{again, Why}, false} ->
            end_session({database_away, Why})
    end.

%% Hooks catch every exception and go on, and the client would be acknowledged.
or_end(Work) ->
    try Work()
    catch Class:_Why:Stack -> end_session({Class, [{Module, Name} || {Module, Name, _, _} <- Stack]})
    end.

end_session(Why) ->
    ?LOG_ERROR("A session is ended, as its work cannot be kept: ~P", [Why, 12]),
    exit(self(), kill),
    timer:sleep(infinity).

text(Text) -> ejabberd_sql:to_string_literal(pgsql, Text).

texts(Texts) -> ["ARRAY[", lists:join(",", [text(One) || One <- Texts]), "]::text[]"].

%% Another copy takes changes. Connections to the former are ended: its host may never answer.
move(null) ->
    ok;
move(#{<<"host">> := Server, <<"port">> := Port}) ->
    Host = mod_understudy:host(),
    FormerPort = ejabberd_option:sql_port(Host),
    ejabberd_config:set_option({sql_server, Host}, Server),
    ejabberd_config:set_option({sql_port, Host}, Port),
    %% The configuration file takes whole seconds only.
    ejabberd_config:set_option({sql_start_interval, Host}, ?PAUSE_MILLIS),
    Right = inet:getaddr(binary_to_list(Server), inet),
    [exit(Socket, kill)
     || Socket <- erlang:ports(),
        erlang:port_info(Socket, name) == {name, "tcp_inet"},
        {ok, {Address, PeerPort}} <- [inet:peername(Socket)],
        PeerPort == FormerPort,
        {{ok, Address}, PeerPort} /= {Right, Port}],
    ok.
