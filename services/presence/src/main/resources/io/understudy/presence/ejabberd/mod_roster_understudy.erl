%% Rosters are kept by ejabberd's own module for SQL; this one makes it wait through a failover.
-module(mod_roster_understudy).
-behaviour(mod_roster).

-export([init/2, import/3, read_roster_version/2, write_roster_version/4, get_roster/2,
         get_roster_item/3, read_subscription_and_groups/3, roster_subscribe/4, transaction/2,
         remove_user/2, update_roster/4, del_roster/3, cache_nodes/1]).
-export([forget/0]).

get_roster(User, Host) ->
    understudy_sql:patiently(fun() ->
        case mod_roster_sql:get_roster(User, Host) of
            {ok, Items} -> {ok, {ok, Items}};
            Failure -> {again, Failure}
        end
    end).

%% A repetition that finds its work done would write nothing, and so not wait for the standby.
transaction(Host, Work) ->
    Written = fun() ->
        ejabberd_sql:sql_query_t([<<"SELECT pg_logical_emit_message(true, 'understudy', '')">>]),
        Work()
    end,
    understudy_sql:transaction(fun() -> mod_roster_sql:transaction(Host, Written) end).

cache_nodes(_Host) -> [node() | nodes()].

%% Rosters may have changed without a word to this server.
forget() ->
    ets_cache:clear(roster_cache),
    ets_cache:clear(roster_item_cache).

init(Host, Options) -> mod_roster_sql:init(Host, Options).

import(Host, Table, Row) -> mod_roster_sql:import(Host, Table, Row).

read_roster_version(User, Host) -> mod_roster_sql:read_roster_version(User, Host).

write_roster_version(User, Host, Within, Version) ->
    mod_roster_sql:write_roster_version(User, Host, Within, Version).

%% ejabberd reads an item, and writes it back changed in the same transaction. The sessions of the
%% user and of the contact may both do that at once, and the item may have no row to lock yet.
get_roster_item(User, Host, Contact) ->
    Key = understudy_sql:text(<<User/binary, " ", (jid:encode(Contact))/binary>>),
    ejabberd_sql:sql_query_t([["SELECT pg_advisory_xact_lock(35, hashtext(", Key, "))::text"]]),
    mod_roster_sql:get_roster_item(User, Host, Contact).

read_subscription_and_groups(User, Host, Contact) ->
    mod_roster_sql:read_subscription_and_groups(User, Host, Contact).

roster_subscribe(User, Host, Contact, Item) ->
    understudy_roster_sync:record_change(User, Contact),
    mod_roster_sql:roster_subscribe(User, Host, Contact, Item).

remove_user(User, Host) -> mod_roster_sql:remove_user(User, Host).

update_roster(User, Host, Contact, Item) ->
    understudy_roster_sync:record_change(User, Contact),
    mod_roster_sql:update_roster(User, Host, Contact, Item).

del_roster(User, Host, Contact) ->
    understudy_roster_sync:record_change(User, Contact),
    mod_roster_sql:del_roster(User, Host, Contact).
