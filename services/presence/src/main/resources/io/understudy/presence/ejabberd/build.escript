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
    Missing = [{Module, Name, Arity}
               || Beam <- filelib:wildcard(filename:join(Directory, "*.beam")),
                  {ok, {_, [{imports, Calls}]}} <- [beam_lib:chunks(Beam, [imports])],
                  {Module, Name, Arity} <- Calls,
                  code:ensure_loaded(Module) /= {module, Module}
                      orelse not erlang:function_exported(Module, Name, Arity)],
    [io:format("this ejabberd has no ~s:~s/~b~n", tuple_to_list(One)) || One <- lists:usort(Missing)],
    halt(min(1, length(Missing))).
