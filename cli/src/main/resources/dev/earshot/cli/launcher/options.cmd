@echo off
rem Chooses the JVM and its options on Windows, for an installation and a project alike.
rem The caller sets command and subcommand. This sets java, options and debugged.
set "launcher=%~dp0"
set "java=java"
if defined JAVA_HOME set "java=%JAVA_HOME:"=%\bin\java"

rem A default is left out where the user may have chosen: Java refuses two collectors, and lets its command line win
rem over its own variables.
setlocal EnableDelayedExpansion
set "given=. !JAVA_TOOL_OPTIONS! !JDK_JAVA_OPTIONS! !EARSHOT_JAVA_OPTS! !_JAVA_OPTIONS!"
set "given=%given:"=%"
set "collector=collector"
set "young=young-generation"
set "compiler=quick-compiler"
set "inlining=inlining"
for %%w in (GC AggressiveHeap @ OptionsFile XX:Flags) do call :unset_if_given %%w collector
for %%w in (-Xm NewSize NewRatio HeapSize MaxRAM) do call :unset_if_given %%w young
for %%w in (Tier CompilationMode @ OptionsFile XX:Flags) do call :unset_if_given %%w compiler
call :unset_if_given Inline inlining
set "debugged="
if not "%given:jdwp=%"=="%given%" set "debugged=yes"

rem The names are those of the argument files in this folder, among which start.sh chooses too.
if not defined collector set "young="
if not "%command%"=="verify" if not "%command%"=="explore" if not "%command%"=="thresholds" if not "%command%"=="log" set "young="
if defined young if "%command%"=="log" set "young=growing-generation"
for %%c in (run sample node propose worker) do if "%command%"=="%%c" set "compiler="
if "%command%"=="log" if not "%subcommand%"=="serve" if not "%subcommand%"=="local" set "compiler="
if defined compiler if "%command%"=="log" set "compiler=%inlining%"
for %%c in (experiment simulate) do if defined compiler if "%command%"=="%%c" set "compiler=%inlining% late-compiler"
if defined compiler if "%command% %subcommand%"=="verify --all" set "compiler=%inlining% catalogue"
if defined inlining if "%command% %compiler%"=="verify quick-compiler" set "compiler=quick-compiler quick-inlining"
if defined inlining if "%command% %compiler%"=="thresholds quick-compiler" set "compiler=quick-compiler quick-inlining"
set "member="
for %%c in (node log) do if "%command%"=="%%c" set "member=member"
endlocal & set "names=jdk23 %collector% %young% %compiler% %member%" & set "debugged=%debugged%"

set "options=-XX:+IgnoreUnrecognizedVMOptions"
for %%n in (%names%) do call :add_options %%n
exit /b 0

:unset_if_given
call set "rest=%%given:%1=%%"
if not "%rest%"=="%given%" set "%2="
exit /b 0

:add_options
set options=%options% "@%launcher%%1.args"
exit /b 0
