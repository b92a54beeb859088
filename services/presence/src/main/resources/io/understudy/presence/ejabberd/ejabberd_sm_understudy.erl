%% The sessions of both servers, by which ejabberd routes. Each server writes only its own and the
%% link carries them over, so there is nothing to merge after the nodes were apart.
-module(ejabberd_sm_understudy).
-behaviour(ejabberd_sm).

-export([init/0, use_cache/1, set_session/1, delete_session/1, get_sessions/0, get_sessions/1,
         get_sessions/2]).
-export([of_user/1, of_node/1, lookup/1, store/2, key/1]).

-include("ejabberd_sm.hrl").

init() ->
    ets:new(?MODULE, [named_table, public, ordered_set, {read_concurrency, true}]),
    understudy_departed:init().

use_cache(_Host) -> false.

set_session(Session) ->
    Key = key(Session),
    Appears = is_present([Session]) andalso not is_present(lookup(Key)),
    store(Key, [Session]),
    %% Two contacts that appear at once, one at each server, would miss one another.
    understudy_link:changed(Key, Appears).

delete_session(Session) ->
    store(key(Session), []),
    understudy_link:changed(key(Session), false).

get_sessions() -> [Session || {_, Session} <- ets:tab2list(?MODULE)].

get_sessions(_Host) -> get_sessions().

get_sessions(User, _Host) -> {ok, of_user(User)}.

of_user(User) -> ets:select(?MODULE, [{{{User, '_'}, '$1'}, [], ['$1']}]).

of_node(Node) -> [One || #session{sid = {_, Pid}} = One <- get_sessions(), node(Pid) == Node].

key(#session{us = {User, _}, sid = {_, Pid}}) -> {User, Pid}.

lookup(Key) -> [Session || {_, Session} <- ets:lookup(?MODULE, Key)].

store(Key, [Session]) -> ets:insert(?MODULE, {Key, Session});
store(Key, []) ->
    lists:foreach(fun understudy_departed:add/1, lookup(Key)),
    ets:delete(?MODULE, Key).

is_present([#session{priority = Priority}]) -> is_integer(Priority);
is_present([]) -> false.
