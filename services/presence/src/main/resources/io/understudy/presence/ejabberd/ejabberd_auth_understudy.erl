%% The users of the instance's database, as ejabberd checks their passwords.
-module(ejabberd_auth_understudy).
-behaviour(ejabberd_auth).

-export([start/1, stop/1, plain_password_required/1, store_type/1, use_cache/1, get_password/2]).
-export([account/1, is_disabled/0]).

-include("scram.hrl").

start(_Host) -> ok.

stop(_Host) -> ok.

plain_password_required(_Host) -> false.

store_type(_Host) -> scram.

use_cache(_Host) -> false.

get_password(User, _Host) ->
    understudy_login:checks_password_of(User),
    case read(User) of
        {_Home, Scram, _IsReused} = Account when Scram /= <<>> ->
            %% The same process opens the session, and needs no second question then.
            put(?MODULE, {User, Account}),
            [Iterations, Salt, Stored, Server] = binary:split(Scram, <<":">>, [global]),
            {nocache, {ok, #scram{storedkey = Stored, serverkey = Server, salt = Salt, hash = sha,
                                  iterationcount = binary_to_integer(Iterations)}}};
        _ ->
            {nocache, error}
    end.

%% Returns home and password of a user that is known to exist, here or in the site's directory.
account(User) ->
    case erase(?MODULE) of
        {User, {Home, Scram, IsReused}} ->
            IsReused andalso understudy_affiliations:await_revoked(User),
            {Home, Scram};
        _ ->
            understudy_affiliations:await_revoked(User),
            [[Home]] = understudy_sql:rows(
                ["SELECT understudy_presence_enrol(", understudy_sql:text(User), ")"]),
            {Home, <<>>}
    end.

%% Returns whether the user whose password this process has just checked must not log in.
-spec is_disabled() -> boolean().
is_disabled() -> get(understudy_disabled) == <<"1">>.

read(User) ->
    erase(understudy_disabled),
    case understudy_sql:rows(["SELECT home, scram, (SELECT count(*) FROM understudy_presence_removal r"
                              " WHERE r.name = u.name), (disabled OR suspended)::int"
                              " FROM understudy_presence_user u WHERE name = ",
                              understudy_sql:text(User)]) of
        [[Home, Scram, Removals, Disabled]] ->
            put(understudy_disabled, Disabled),
            {Home, Scram, Removals /= <<"0">>};
        [] -> none
    end.
