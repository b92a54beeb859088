%% The presence server's module for ejabberd: it hooks the others in and starts their processes.
-module(mod_understudy).
-behaviour(gen_mod).

-export([start/2, stop/1, depends/2, mod_options/1, mod_doc/0]).
-export([host/0, add_hooks/3, keep/2, told/1, discreet/2, bare/1]).

start(Host, _Options) ->
    %% Each connection would tell of each try; the presence service says it once.
    logger:set_module_level(ejabberd_sql, error),
    logger:add_primary_filter(?MODULE, {fun ?MODULE:discreet/2, none}),
    keep(understudy_sql, fun understudy_sql:monitor_pool/0),
    [Module:start(Host)
     || Module <- [understudy_homes, understudy_streams, understudy_receipts, understudy_mailbox,
                   understudy_delivery, understudy_room_messages, understudy_rooms,
                   understudy_occupant, understudy_roster_sync, understudy_account,
                   understudy_login, understudy_pep, understudy_upload]],
    understudy_upload_store:start(),
    understudy_affiliations:start(),
    understudy_poller:start(),
    understudy_link:start(),
    ejabberd_hooks:add(ejabberd_started, understudy_orders, start, 100),
    ok.

stop(_Host) -> ok.

depends(_Host, _Options) ->
    [{Module, hard} || Module <- [mod_roster, mod_stream_mgmt, mod_privacy, mod_muc, mod_push,
                                  mod_vcard]].

mod_options(_Host) -> [].

mod_doc() -> #{}.

host() -> ejabberd_config:get_myname().

add_hooks(Host, Module, Hooks) ->
    [ejabberd_hooks:add(Hook, Host, Module, Function, Order) || {Hook, Function, Order} <- Hooks],
    ok.

%% The server is of no use without any of these processes: it ends with them, and is started anew.
keep(Name, Loop) ->
    register(Name, spawn(fun() ->
        try Loop()
        catch Class:Why:Stack ->
            io:format(standard_error, "~s has failed: ~0P~n", [Name, bare({Class, Why, Stack}), 40])
        end,
        erlang:halt(1)
    end)).

%% The presence service's last word; undefined before its first.
told(Key) -> maps:get(Key, persistent_term:get(understudy_told, #{}), undefined).

%% The report of a crash quotes all that the process had: messages, and the database's password.
discreet(#{msg := {report, Report}} = Event, _) when is_map(Report) ->
    Event#{msg => {"~0P", [bare(maps:get(label, Report, report)), 20]}};
discreet(#{msg := {"** " ++ _, [_ | _] = Values}} = Event, _) ->
    Event#{msg => {"A process has ended: ~0P", [bare([hd(Values), lists:last(Values)]), 20]}};
discreet(#{msg := {"Hook " ++ _, [Hook, Module, Function | _]}} = Event, _) ->
    Event#{msg => {"The hook ~p has failed in ~p:~p", [Hook, Module, Function]}};
%% A failed statement and the detail of its error quote messages and password verifiers.
discreet(#{msg := {"SQL query " ++ _, [_ | _] = Values}} = Event, _) ->
    Event#{msg => {"An SQL statement has failed: ~0tP", [sql_error(lists:last(Values)), 100]}};
discreet(#{msg := {Format, Values}, meta := #{mfa := {ejabberd_sql, Function, _}}} = Event, _)
  when is_list(Format) ->
    Event#{msg => {"A database request has failed in ~p: ~0P", [Function, bare(Values), 20]}};
discreet(Event, _) ->
    Event.

%% Returns PostgreSQL's SQLSTATE and message, or ejabberd's own text, as for a timeout.
sql_error([{_, _} | _] = Fields) -> [Field || {Key, _} = Field <- Fields, Key == code orelse Key == message];
sql_error(Text) when is_binary(Text) -> Text;
sql_error(Other) -> bare(Other).

%% Returns a term with its names and shape, and without its texts.
bare(Term) when is_atom(Term); is_pid(Term) -> Term;
bare(Term) when is_tuple(Term) -> list_to_tuple([bare(One) || One <- tuple_to_list(Term)]);
bare([First | Rest]) when not is_integer(First) -> [bare(First) | bare(Rest)];
bare([]) -> [];
bare(_) -> '_'.
