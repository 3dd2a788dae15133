@echo off
rem Starts the command line on Windows.
rem
rem JAVA_HOME            the JDK to run with; else the java on PATH
rem EARSHOT_JAVA_OPTS    options for the JVM that runs the command
setlocal DisableDelayedExpansion
set "jar=%~dp0..\lib\earshot\earshot-cli.jar"
set "java=java"
if defined JAVA_HOME set "java=%JAVA_HOME:"=%\bin\java"
set "again=%~f0"
where /q earshot 2>nul && set "again=earshot"

rem Akka 2.8 uses sun.misc.Unsafe: from JDK 23 on by leave only, while older ones do not know the option.
set "options=-XX:+IgnoreUnrecognizedVMOptions --sun-misc-unsafe-memory-access=allow"
rem A member without memory must end, so that it can be started again.
if "%~1"=="node" set "options=%options% -XX:+ExitOnOutOfMemoryError"
if "%~1"=="log" set "options=%options% -XX:+ExitOnOutOfMemoryError"
rem With little inlining, the optimising compiler is done with a simulation in a third of the time.
if "%~1"=="simulate" set "options=%options% -XX:FreqInlineSize=60 -XX:InlineSmallCode=500 -XX:MaxInlineLevel=6"

rem A JVM that cannot start exits with 1, the code of a refuted claim, so the start is tried first.
"%java%" --dry-run %options% %EARSHOT_JAVA_OPTS% -jar "%jar%" <nul
if errorlevel 1 goto cannot_start

"%java%" %options% %EARSHOT_JAVA_OPTS% "-Dearshot.command=%again%" -jar "%jar%" %*
exit /b %errorlevel%

:cannot_start
echo error: "%java%" cannot start Earshot, see above; Earshot needs a JDK of version 17 or newer: check JAVA_HOME and EARSHOT_JAVA_OPTS 1>&2
exit /b 3
