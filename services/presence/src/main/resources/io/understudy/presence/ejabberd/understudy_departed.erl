%% Remembers resumable sessions that have ended or were lost with the other server, so that their
%% devices get what was sent while they were reconnecting.
-module(understudy_departed).

-export([init/0, add/1, of_user/1, expire/0]).

-include("ejabberd_sm.hrl").

%% As resume_timeout and max_user_sessions in the configuration.
-define(KEEP_SECONDS, 600).
-define(MAX_PER_USER, 20).

-spec init() -> ok.
init() ->
    ets:new(?MODULE, [named_table, public, ordered_set]),
    ok.

-spec add(#session{}) -> ok.
add(#session{us = {User, _}, priority = Priority, info = Info} = Session) ->
    case lists:keyfind(understudy_stream, 1, Info) of
        {_, Stream} when is_integer(Priority) ->
            ets:insert(?MODULE, {{User, Stream}, erlang:monotonic_time(second), Session}),
            Known = ets:select(?MODULE, [{{{User, '$1'}, '$2', '_'}, [], [{{'$2', '$1'}}]}]),
            length(Known) > ?MAX_PER_USER andalso
                ets:delete(?MODULE, {User, element(2, lists:min(Known))}),
            ok;
        _ ->
            ok
    end.

-spec of_user(binary()) -> [#session{}].
of_user(User) -> ets:select(?MODULE, [{{{User, '_'}, '_', '$1'}, [], ['$1']}]).

-spec expire() -> non_neg_integer().
expire() ->
    Oldest = erlang:monotonic_time(second) - ?KEEP_SECONDS,
    ets:select_delete(?MODULE, [{{'_', '$1', '_'}, [{'<', '$1', Oldest}], [true]}]).
