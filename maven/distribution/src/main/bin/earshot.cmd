@echo off
rem Starts the command line on Windows.
rem
rem JAVA_HOME            the JDK to run with; else the java on PATH
rem EARSHOT_JAVA_OPTS    options for the JVM that runs the command
setlocal DisableDelayedExpansion
set "jar=%~dp0..\lib\earshot\earshot-cli.jar"
set "again=%~f0"
where /q earshot 2>nul && set "again=earshot"
set "command=%~1"
set "subcommand=%~2"
call "%~dp0..\lib\earshot\launcher\options.cmd"

rem A JVM that cannot start exits with 1, the code of a refuted claim, so the start is tried first.
if defined debugged goto run
"%java%" --dry-run %options% %EARSHOT_JAVA_OPTS% -jar "%jar%" <nul
if errorlevel 1 goto cannot_start

:run
"%java%" %options% %EARSHOT_JAVA_OPTS% "-Dearshot.command=%again%" -jar "%jar%" %*
exit /b %errorlevel%

:cannot_start
echo error: "%java%" cannot start Earshot, see above; Earshot needs a JDK of version 17 or newer: check JAVA_HOME and EARSHOT_JAVA_OPTS 1>&2
exit /b 3
