%% Stores uploaded files. The replicated directory is written only on the active node, and follows
%% with a delay. So a new file is first kept in a spool directory on both servers. The active one
%% publishes it, and each server drops its spooled copy once its replicated directory has the file.
%% Servers of further groups store nothing.
-module(understudy_upload_store).

-export([start/0, add/3, find/1]).
-export([write_chunk/3, commit/1]).

-include_lib("kernel/include/file.hrl").
-include_lib("kernel/include/logger.hrl").

-define(CHUNK_BYTES, 262144).
-define(CALL_MILLIS, 10000).
-define(INTERVAL_MILLIS, 10000).
-define(ROUNDS_PER_SCAN, 60).

%% Longer than any replication lag at which the standby still counts as in sync.
-define(SPOOL_SECONDS, 3600).

-type key() :: string().

-spec start() -> true.
start() ->
    persistent_term:put(?MODULE, atomics:new(1, [])),
    mod_understudy:keep(?MODULE, fun() -> loop(0) end).

%% Returns when the file is on this server's disk, and on the other one's if that is linked.
-spec add(key(), non_neg_integer(), fun((string()) -> ok | {error, term()})) -> ok | {error, term()}.
add(Key, Size, Receive) ->
    Used = persistent_term:get(?MODULE),
    Result = case {atomics:add_get(Used, 1, Size) > setting(<<"totalBytes">>), find(Key)} of
                 {_, {ok, _}} -> {error, exists};
                 {true, _} -> {error, full};
                 _ -> receive_file(Key, Receive)
             end,
    Result == ok orelse atomics:sub(Used, 1, Size),
    Result.

receive_file(Key, Receive) ->
    Partial = spooled(Key ++ "." ++ integer_to_list(erlang:unique_integer([positive]))),
    try
        ok = Receive(Partial),
        [ok = copy_to(Node, Partial, Key) || Node <- understudy_link:linked(partner)],
        ok = install(Partial, spooled(Key)),
        ?MODULE ! added,
        ok
    catch error:Reason ->
        file:delete(Partial),
        {error, Reason}
    end.

-spec find(key()) -> {ok, string()} | error.
find(Key) ->
    case lists:filter(fun filelib:is_regular/1, [published(Key), spooled(Key)]) of
        [Path | _] -> {ok, Path};
        [] -> error
    end.

copy_to(Node, Path, Key) ->
    {ok, File} = file:open(Path, [read, raw, binary]),
    try copy_to(Node, File, Key, 0) after file:close(File) end.

copy_to(Node, File, Key, Offset) ->
    case file:pread(File, Offset, ?CHUNK_BYTES) of
        {ok, Data} ->
            ok = erpc:call(Node, ?MODULE, write_chunk, [Key, Offset, Data], ?CALL_MILLIS),
            copy_to(Node, File, Key, Offset + byte_size(Data));
        eof ->
            erpc:call(Node, ?MODULE, commit, [Key], ?CALL_MILLIS)
    end.

%% Called by the other server.
-spec write_chunk(key(), non_neg_integer(), binary()) -> ok | {error, term()}.
write_chunk(Key, Offset, Data) ->
    {ok, File} = file:open(incoming(Key), [read, write, raw]),
    try file:pwrite(File, Offset, Data) after file:close(File) end.

%% Called by the other server.
-spec commit(key()) -> ok | {error, term()}.
commit(Key) ->
    atomics:add(persistent_term:get(?MODULE), 1, filelib:file_size(incoming(Key))),
    Result = install(incoming(Key), spooled(Key)),
    ?MODULE ! added,
    Result.

install(Partial, Path) ->
    ok = sync(Partial, [read, write]),
    ok = file:rename(Partial, Path),
    sync(filename:dirname(Path), [read, directory]).

sync(Path, Modes) ->
    {ok, File} = file:open(Path, [raw | Modes]),
    try file:sync(File) after file:close(File) end.

%% Housekeeping

loop(Round) ->
    Next = receive added -> flush(), Round
           after case Round of 0 -> 500; _ -> ?INTERVAL_MILLIS end -> Round + 1
           end,
    case mod_understudy:told(<<"uploads">>) of
        #{} ->
            [attempt(fun() -> settle(Name, Age) end) || {Name, _, Age} <- list(spooled(""))],
            Next /= Round andalso Round rem ?ROUNDS_PER_SCAN == 0 andalso scan(),
            loop(Next);
        _ ->
            loop(0)
    end.

flush() -> receive added -> flush() after 0 -> ok end.

attempt(Work) ->
    try Work()
    catch error:Reason -> ?LOG_WARNING("An uploaded file could not be copied; retrying: ~0P", [Reason, 8])
    end.

settle(Name, Age) ->
    IsPartial = lists:member($., Name),
    IsPublished = filelib:is_regular(published(Name)),
    case is_expired(Age) orelse (IsPartial orelse IsPublished) andalso Age > ?SPOOL_SECONDS of
        true -> file:delete(spooled(Name));
        false -> IsPartial orelse IsPublished orelse distribute(Name)
    end.

distribute(Key) ->
    [ok = copy_to(Node, spooled(Key), Key)
     || Node <- understudy_link:linked(partner),
        erpc:call(Node, ?MODULE, find, [Key], ?CALL_MILLIS) == error],
    is_active() andalso filelib:is_dir(published("")) andalso publish(Key).

%% A link appears whole. It fails if the directories are on different file systems.
publish(Key) ->
    case file:make_link(spooled(Key), published(Key)) of
        ok ->
            ok = sync(published(""), [read, directory]);
        {error, _} ->
            Partial = published(Key ++ ".partial"),
            {ok, _} = file:copy(spooled(Key), Partial),
            ok = install(Partial, published(Key))
    end.

%% Deletes expired files, and measures what is in use.
scan() ->
    Published = list(published("")),
    [file:delete(published(Name)) || is_active(), {Name, _, Age} <- Published, is_expired(Age)],
    Sizes = maps:from_list([{Name, Size} || {Name, Size, Age} <- Published ++ list(spooled("")),
                                            not is_expired(Age)]),
    atomics:put(persistent_term:get(?MODULE), 1, lists:sum(maps:values(Sizes))).

list(Directory) ->
    Now = os:system_time(second),
    [{Name, Size, Now - Modified}
     || {ok, Names} <- [file:list_dir(Directory)], Name <- Names,
        {ok, #file_info{type = regular, size = Size, mtime = Modified}}
            <- [file:read_link_info(filename:join(Directory, Name), [raw, {time, posix}])]].

is_expired(Age) -> Age > setting(<<"retentionSeconds">>).

is_active() -> mod_understudy:told(<<"active">>) == true.

published(Name) -> path(<<"published">>, Name).

spooled(Name) -> path(<<"spool">>, Name).

incoming(Key) -> spooled(Key ++ ".incoming").

path(Directory, Name) -> filename:join(unicode:characters_to_list(setting(Directory)), Name).

setting(Key) -> maps:get(Key, mod_understudy:told(<<"uploads">>)).
