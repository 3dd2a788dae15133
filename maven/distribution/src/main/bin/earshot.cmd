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

rem A default is left out where the user may have chosen: Java refuses two collectors, and lets its command line win
rem over its own variables.
setlocal EnableDelayedExpansion
set "given=. !JAVA_TOOL_OPTIONS! !JDK_JAVA_OPTIONS! !EARSHOT_JAVA_OPTS! !_JAVA_OPTIONS!"
set "collector=collector"
set "young=young-generation"
set "compiler=quick-compiler"
set "inlining=inlining"
for %%w in (GC AggressiveHeap @ OptionsFile XX:Flags) do if not "!given:%%w=!"=="!given!" set "collector="
for %%w in (-Xm NewSize NewRatio HeapSize MaxRAM) do if not "!given:%%w=!"=="!given!" set "young="
for %%w in (Tiered CompilationMode @ OptionsFile XX:Flags) do if not "!given:%%w=!"=="!given!" set "compiler="
if not "!given:Inline=!"=="!given!" set "inlining="
setlocal DisableDelayedExpansion

rem The names are those of the argument files in lib\earshot\launcher, among which start.sh chooses too.
if not defined collector set "young="
if not "%~1"=="verify" if not "%~1"=="explore" if not "%~1"=="thresholds" if not "%~1"=="log" set "young="
if defined young if "%~1"=="log" set "young=growing-generation"
for %%c in (run sample node propose worker) do if "%~1"=="%%c" set "compiler="
if "%~1"=="log" if not "%~2"=="serve" if not "%~2"=="local" set "compiler="
if defined compiler if "%~1"=="log" set "compiler=%inlining%"
if defined compiler if "%~1"=="simulate" set "compiler=%inlining%"
if defined compiler if "%~1 %~2"=="verify --all" set "compiler=%inlining% catalogue"
if defined inlining if "%~1 %compiler%"=="verify quick-compiler" set "compiler=quick-compiler quick-inlining"
if defined inlining if "%~1 %compiler%"=="thresholds quick-compiler" set "compiler=quick-compiler quick-inlining"
set "member="
for %%c in (node log) do if "%~1"=="%%c" set "member=member"
set "launcher=%~dp0..\lib\earshot\launcher"
set "options=-XX:+IgnoreUnrecognizedVMOptions"
for %%n in (jdk23 %collector% %young% %compiler% %member%) do call :add_options %%n

rem A JVM that cannot start exits with 1, the code of a refuted claim, so the start is tried first.
"%java%" --dry-run %options% %EARSHOT_JAVA_OPTS% -jar "%jar%" <nul
if errorlevel 1 goto cannot_start

"%java%" %options% %EARSHOT_JAVA_OPTS% "-Dearshot.command=%again%" -jar "%jar%" %*
exit /b %errorlevel%

:add_options
set options=%options% "@%launcher%\%1.args"
exit /b 0

:cannot_start
echo error: "%java%" cannot start Earshot, see above; Earshot needs a JDK of version 17 or newer: check JAVA_HOME and EARSHOT_JAVA_OPTS 1>&2
exit /b 3
