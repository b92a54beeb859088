%% A session waits for the database through a failover. ejabberd would take an error for an answer:
%% for a wrong password, for an empty roster, for a subscription that needs no keeping.
-module(understudy_sql).

-export([monitor_pool/0, is_failing/0]).
-export([rows/1, once/1, transaction/1, patiently/1, or_end/1, text/1, texts/1, move/1]).

-include_lib("kernel/include/logger.hrl").

%% Longer than the worst failover of the profile classic.
-define(PATIENCE_MILLIS, 120000).
-define(PAUSE_MILLIS, 200).
-define(PROBE_MILLIS, 1000).
-define(FAILING_MILLIS, 3000).

%% Checks the pool for as long as the server runs.
-spec monitor_pool() -> no_return().
monitor_pool() ->
    FailingUntil = atomics:new(1, []),
    atomics:put(FailingUntil, 1, erlang:monotonic_time(millisecond)),
    persistent_term:put(?MODULE, FailingUntil),
    probe().

%% Each probe uses some connection of the pool, and names it: ejabberd has no option for that.
probe() ->
    timer:sleep(?PROBE_MILLIS),
    try once("SELECT set_config('application_name', 'understudy-ejabberd', false)") of
        {ok, _} -> ok;
        {again, _} -> failed()
    catch _:_ -> failed()
    end,
    probe().

%% Whether a query has failed in the last seconds.
-spec is_failing() -> boolean().
is_failing() ->
    Until = persistent_term:get(?MODULE, none),
    Until /= none andalso erlang:monotonic_time(millisecond) < atomics:get(Until, 1).

%% Other modules may query before this one has started.
failed() ->
    case persistent_term:get(?MODULE, none) of
        none -> ok;
        Until -> atomics:put(Until, 1, erlang:monotonic_time(millisecond) + ?FAILING_MILLIS)
    end.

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
            failed(),
            timer:sleep(?PAUSE_MILLIS div 2 + rand:uniform(?PAUSE_MILLIS)),
            patiently(Try, Deadline);
        {{again, Why}, false} ->
            end_session({database_away, mod_understudy:bare(Why)})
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
