@echo off
rem Compiles the project, and runs its three nodes on loopback, each in a window of its own. .\cluster 1 runs only p1.
rem JAVA_OPTS has options for their JVMs, such as -Dport0=4000.
setlocal DisableDelayedExpansion
cd /d "%~dp0"
set "nodes=%*"
if not defined nodes set "nodes=0 1 2"
for %%p in (%nodes%) do if not "%%p"=="0" if not "%%p"=="1" if not "%%p"=="2" goto unknown
rem The nodes found their group if none of them has a journal.
set "first=on"
for /d %%g in (journal\*) do for %%p in (0 1 2) do if exist "%%g\p%%p\journal" set "first=off"
set "java=java"
if defined JAVA_HOME set "java=%JAVA_HOME:"=%\bin\java"

rem Jars of earlier versions must go. Those that a running node holds stay.
if exist target\dependency del /q target\dependency\*.jar >nul 2>nul
call mvn -B -q compile org.apache.maven.plugins:maven-dependency-plugin:3.9.0:copy-dependencies -DincludeScope=runtime
if errorlevel 1 exit /b 3
for %%p in (%nodes%) do start "node p%%p" "%java%" "-Dearshot.member.journal=%CD%\journal" "-Dearshot.member.first-start=%first%" %JAVA_OPTS% -cp "target\classes;target\dependency\*" @package@.ClusterNode %%p
exit /b 0

:unknown
echo error: there is no such process; give some of 0, 1 and 2, or nothing for all 1>&2
exit /b 3
