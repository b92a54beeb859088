%% Block lists: ejabberd's SQL backend, retried during a failover. mod_privacy would take a database
%% error for an empty list.
-module(mod_privacy_understudy).
-behaviour(mod_privacy).

-export([init/2, import/1, set_default/3, unset_default/2, remove_list/3, remove_lists/2,
         set_lists/1, set_list/4, get_list/3, get_lists/2, cache_nodes/1]).
-export([forget/0]).

init(_Host, _Options) -> ok.

import(Lists) -> mod_privacy_sql:import(Lists).

set_default(User, Host, Name) -> retry(set_default, [User, Host, Name]).

unset_default(User, Host) -> retry(unset_default, [User, Host]).

remove_list(User, Host, Name) -> retry(remove_list, [User, Host, Name]).

remove_lists(User, Host) -> retry(remove_lists, [User, Host]).

set_lists(Lists) -> retry(set_lists, [Lists]).

set_list(User, Host, Name, Items) -> retry(set_list, [User, Host, Name, Items]).

get_list(User, Host, Name) -> retry(get_list, [User, Host, Name]).

get_lists(User, Host) -> retry(get_lists, [User, Host]).

cache_nodes(_Host) -> [node() | nodes()].

%% Empties the caches, because lists may have changed without notice.
-spec forget() -> ok.
forget() ->
    ets_cache:clear(privacy_cache),
    ets_cache:clear(privacy_list_cache).

retry(Function, Arguments) ->
    understudy_sql:patiently(fun() ->
        case apply(mod_privacy_sql, Function, Arguments) of
            {error, db_failure} = Failure -> {again, Failure};
            Result -> {ok, Result}
        end
    end).
