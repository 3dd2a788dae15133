@echo off
rem Runs Earshot's command line from .earshot\repository on Windows, with this project's classes.
rem Written by earshot new; earshot new --upgrade replaces it.
rem
rem JAVA_HOME            the JDK, 17 or newer; else the java on PATH
rem EARSHOT_JAVA_OPTS    options for the JVM that runs the command
setlocal DisableDelayedExpansion
set "earshot_project=%~dp0."
set "earshot_jars=%~dp0.earshot\target\lib-@version@"
if not exist "%~dp0.earshot\launcher\options.cmd" goto incomplete
if exist "%earshot_jars%\complete" goto start

rem The jars are copied into one folder, since a list of them can be longer than a command may be.
echo earshot: fetching the libraries 1>&2
pushd "%earshot_project%"
set "earshot_tool=@tool@"
if exist @wrapper@ set "earshot_tool=.\@wrapper@"
call %earshot_tool% @copy@ <nul 1>&2
set "earshot_status=%errorlevel%"
popd
if not "%earshot_status%"=="0" goto not_fetched
if not exist "%earshot_jars%\earshot-cli-@version@.jar" goto not_fetched
echo complete>"%earshot_jars%\complete"

:start
set "again=%earshot_project%\earshot.cmd"
if /i "%cd%\."=="%earshot_project%" set "again=.\earshot"
set "command=%~1"
set "subcommand=%~2"
call "%earshot_project%\.earshot\launcher\options.cmd"

rem A JVM that cannot start exits with 1, the code of a refuted claim, so the start is tried first.
if defined debugged goto run
"%java%" --dry-run %options% %EARSHOT_JAVA_OPTS% -cp "%earshot_jars%\*" dev.earshot.cli.Main <nul
if errorlevel 1 goto cannot_start

:run
"%java%" %options% "-Dearshot.command=%again%" "-Dearshot.project=%earshot_project%" "-Dearshot.repository=%earshot_project%\.earshot\repository" %EARSHOT_JAVA_OPTS% -cp "%earshot_jars%\*" dev.earshot.cli.Main %*
exit /b %errorlevel%

:incomplete
echo error: "%earshot_project%" has no .earshot\launcher\options.cmd; restore .earshot with the installed earshot new --upgrade 1>&2
exit /b 3

:not_fetched
echo error: fetching the libraries failed, see above; the same by hand, in "%earshot_project%": %earshot_tool% @copy@ 1>&2
exit /b 3

:cannot_start
echo error: "%java%" cannot start Earshot, see above; Earshot needs a JDK of version 17 or newer: check JAVA_HOME and EARSHOT_JAVA_OPTS, or remove .earshot\target 1>&2
exit /b 3
