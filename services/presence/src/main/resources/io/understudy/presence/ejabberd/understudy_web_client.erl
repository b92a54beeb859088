%% Serves the web client under any host name or address. mod_http_fileserver knows only the domain.
-module(understudy_web_client).

-export([process/2]).

-include("ejabberd_http.hrl").

process(Path, Request) -> mod_http_fileserver:process(Path, Request#request{host = mod_understudy:host()}).
