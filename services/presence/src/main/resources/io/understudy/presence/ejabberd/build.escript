%% The presence server's modules are compiled against the ejabberd that is installed: its records
%% change between versions. The arguments are the directory for the result, and the sources.
main([Directory | Sources]) ->
    Headers = [{i, filename:join(filename:dirname(filename:dirname(code:which(Module))), "include")}
               || Module <- [ejabberd, xmpp, fxml]],
    Failed = [Source || Source <- Sources,
                        compile:file(Source, [report, {outdir, Directory} | Headers]) == error],
    Failed == [] orelse halt(1),
    %% A call that this ejabberd does not have would fail only when a user needs it.
    code:add_patha(Directory),
    Beams = filelib:wildcard(filename:join(Directory, "*.beam")),
    Missing = [{Module, Name, Arity}
               || Beam <- Beams,
                  {ok, {_, [{imports, Calls}]}} <- [beam_lib:chunks(Beam, [imports])],
                  {Module, Name, Arity} <- Calls,
                  code:ensure_loaded(Module) /= {module, Module}
                      orelse not erlang:function_exported(Module, Name, Arity)],
    [io:format("this ejabberd has no ~s:~s/~b~n", tuple_to_list(One)) || One <- lists:usort(Missing)],
    Callbacks = [One || Beam <- Beams, One <- missing_callbacks(Beam)],
    [io:format("this ejabberd needs ~s:~s/~b; install a newer Understudy or an older ejabberd~n",
               tuple_to_list(One)) || One <- Callbacks],
    halt(min(1, length(Missing ++ Callbacks))).

%% The compiler only warns of these. `-backend_of({Behaviour, Names})' declares a behaviour without
%% the callbacks that our configuration never reaches.
missing_callbacks(Beam) ->
    {ok, {Module, [{attributes, Attributes}, {exports, Exports}]}} =
        beam_lib:chunks(Beam, [attributes, exports]),
    Behaviours = [{One, []} || One <- proplists:get_value(behaviour, Attributes, [])]
        ++ proplists:get_value(backend_of, Attributes, []),
    [{Module, Name, Arity}
     || {Behaviour, Unused} <- Behaviours,
        {Name, Arity} <- Behaviour:behaviour_info(callbacks) -- Behaviour:behaviour_info(optional_callbacks),
        not lists:member(Name, Unused), not lists:member({Name, Arity}, Exports)].
