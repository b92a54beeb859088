%% A user's requests about the own account: password change (XEP-0077), and data that ejabberd's
%% modules keep in the database.
-module(understudy_account).

-export([start/1]).
-export([on_send/1, on_features/5]).

-include("xmpp.hrl").
-include_lib("kernel/include/logger.hrl").

-import(understudy_sql, [rows/1, text/1]).

%% As for a password that an administrator sets.
-define(MIN_PASSWORD, 8).
-define(MAX_PASSWORD, 256).
-define(ITERATIONS, 4096).

-define(MAX_QUEUED_CHANGES, 5).

-spec start(binary()) -> ok.
start(Host) ->
    mod_understudy:add_hooks(Host, ?MODULE, [{user_send_packet, on_send, 40},
                                             {disco_local_features, on_features, 50}]).

on_features({result, Features}, _From, _To, <<>>, _Language) -> {result, [?NS_REGISTER | Features]};
on_features(empty, _From, _To, <<>>, _Language) -> {result, [?NS_REGISTER]};
on_features(Other, _From, _To, _Node, _Language) -> Other.

on_send({#iq{type = Type, to = To, sub_els = [Element]} = Iq,
         #{jid := #jid{luser = User}, lserver := Host} = State} = Unchanged)
  when Type == get orelse Type == set, To#jid.lserver == Host, To#jid.lresource == <<>> ->
    case xmpp:get_ns(Element) of
        ?NS_REGISTER when To#jid.luser == <<>>; To#jid.luser == User ->
            {stop, {drop, ejabberd_c2s:send(State, answer(Iq, User))}};
        Namespace when Namespace == ?NS_PUBSUB; Namespace == ?NS_PUBSUB_OWNER;
                       Namespace == ?NS_PRIVATE; Namespace == ?NS_VCARD; Namespace == ?NS_PUSH_0 ->
            %% These modules fail at once without the database, so wait for the end of a failover.
            rows("SELECT 1"),
            Unchanged;
        _ ->
            Unchanged
    end;
on_send(Unchanged) ->
    Unchanged.

answer(#iq{type = get} = Iq, User) ->
    xmpp:make_iq_result(Iq, #register{registered = true, username = User, password = <<>>});
answer(Iq, User) ->
    case change(catch xmpp:get_subtag(Iq, #register{}), User, misc:ip_to_list(xmpp:get_meta(Iq, ip))) of
        ok -> xmpp:make_iq_result(Iq);
        %% The answer must not quote the password.
        Error -> xmpp:make_error(Iq#iq{sub_els = []}, Error)
    end.

change(#register{remove = false, username = Name, password = Password}, User, Address)
  when is_binary(Name), is_binary(Password) ->
    Length = string:length(Password),
    case {jid:nodeprep(Name), jid:resourceprep(Password)} of
        {User, Prepared} when Prepared /= error, Length >= ?MIN_PASSWORD, Length =< ?MAX_PASSWORD ->
            store(User, scram(Password), Address);
        {User, _} ->
            Text = io_lib:format("The password needs ~b to ~b printable characters",
                                 [?MIN_PASSWORD, ?MAX_PASSWORD]),
            xmpp:err_not_acceptable(iolist_to_binary(Text), <<"en">>);
        _ ->
            xmpp:err_not_allowed(<<"You can change only your own password">>, <<"en">>)
    end;
change(#register{remove = true}, _User, _Address) ->
    xmpp:err_not_allowed(<<"Only an administrator can remove an account">>, <<"en">>);
change(_Malformed, _User, _Address) ->
    xmpp:err_bad_request().

%% A change needs its audit record, so changes stop while their queue is not emptied.
store(User, Scram, Address) ->
    [[Queued]] = rows(["SELECT count(*) FROM understudy_presence_password_change WHERE name = ", text(User)]),
    case {understudy_homes:password(), binary_to_integer(Queued) < ?MAX_QUEUED_CHANGES} of
        {<<>>, _} -> xmpp:err_not_allowed(<<"Change this password in your site's directory">>, <<"en">>);
        {_, false} -> xmpp:err_resource_constraint(<<"Too many password changes; try again later">>, <<"en">>);
        {Current, true} -> replace(User, Current, Scram, Address)
    end.

%% The user's other sessions end. One that was opened with an older password changes nothing.
replace(User, Current, Scram, Address) ->
    Id = str:to_hexlist(crypto:strong_rand_bytes(16)),
    case rows(["WITH changed AS (UPDATE understudy_presence_user SET scram = ", text(Scram),
               " WHERE name = ", text(User), " AND scram IN (", text(Current), ",", text(Scram),
               ") RETURNING name), queued AS (INSERT INTO understudy_presence_password_change"
               " (id, name, address) SELECT ", text(Id), ", name, ", text(Address),
               " FROM changed ON CONFLICT DO NOTHING) SELECT 1 FROM changed"]) of
        [] ->
            xmpp:err_not_authorized();
        [_] ->
            understudy_homes:set_password(Scram),
            ?LOG_WARNING("User ~ts has changed their password", [User]),
            ok
    end.

scram(Password) ->
    Salt = crypto:strong_rand_bytes(16),
    Salted = scram:salted_password(sha, Password, Salt, ?ITERATIONS),
    Keys = [Salt, scram:stored_key(sha, scram:client_key(sha, Salted)), scram:server_key(sha, Salted)],
    iolist_to_binary(lists:join(":", [integer_to_list(?ITERATIONS) | [base64:encode(One) || One <- Keys]])).
