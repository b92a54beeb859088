%% The presence server's module for ejabberd: it hooks the others in and starts their processes.
-module(mod_understudy).
-behaviour(gen_mod).

-export([start/2, stop/1, depends/2, mod_options/1, mod_doc/0]).
-export([host/0, keep/2, told/1]).

start(Host, _Options) ->
    %% Each connection would tell of each try; the presence service says it once.
    logger:set_module_level(ejabberd_sql, error),
    understudy_homes:start(Host),
    understudy_mailbox:start(Host),
    understudy_link:start(),
    ejabberd_hooks:add(ejabberd_started, understudy_orders, start, 100),
    ok.

stop(_Host) -> ok.

depends(_Host, _Options) -> [{mod_roster, hard}, {mod_stream_mgmt, hard}].

mod_options(_Host) -> [].

mod_doc() -> #{}.

host() -> ejabberd_config:get_myname().

%% The server is of no use without any of these processes: it ends with them, and is started anew.
keep(Name, Loop) ->
    register(Name, spawn(fun() ->
        try Loop()
        catch Class:Why:Stack ->
            io:format(standard_error, "~s has failed: ~P~n", [Name, {Class, Why, Stack}, 30])
        end,
        erlang:halt(1)
    end)).

%% The presence service's last word; undefined before its first.
told(Key) -> maps:get(Key, persistent_term:get(understudy_told, #{}), undefined).
