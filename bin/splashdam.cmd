@echo off
rem Starts Splashdam on Windows: splashdam COMMAND ... The option --help lists the commands.
rem It does the same as bin/splashdam, which describes the environment variables. Its own variables begin with sd_.

rem Delayed expansion would remove exclamation marks from paths and arguments.
setlocal EnableExtensions DisableDelayedExpansion
for %%r in ("%~dp0..") do set "sd_root=%%~fr"
set "sd_command=%~1"
set "sd_variant=%~2"
:next_argument
if "%~1"=="--connect" set "sd_variant=--connect"
shift
if not "%~1"=="" goto next_argument

rem ---------------------------------------------------------------- Java
set "sd_java=%JAVA_HOME%\bin\java.exe"
if not defined JAVA_HOME for %%j in (java.exe) do set "sd_java=%%~$PATH:j"
if not defined sd_java set "sd_java=java.exe"
if not exist "%sd_java%" goto no_java

rem Reading the version from the release file is much quicker than starting Java for it.
set "sd_version=unknown"
for %%j in ("%sd_java%") do set "sd_release=%%~dpj..\release"
if not exist "%sd_release%" goto ask_for_version
for /f "usebackq tokens=1,2 delims==" %%a in ("%sd_release%") do if "%%a"=="JAVA_VERSION" set "sd_version=%%~b"
goto check_version
:ask_for_version
set "sd_output=%TEMP%\splashdam-%RANDOM%%RANDOM%.txt"
"%sd_java%" -version 2>"%sd_output%"
for /f "usebackq tokens=2,3" %%a in ("%sd_output%") do if "%%a"=="version" set "sd_version=%%~b"
del "%sd_output%"
:check_version
if "%sd_version%"=="unknown" goto old_java
for /f "delims=.+-" %%m in ("%sd_version%") do set "sd_major=%%m"
if %sd_major% LSS 25 goto old_java

rem ---------------------------------------------------------------- build (source tree only)
set "sd_folder=%sd_root%\lib"
set "sd_connect=%sd_root%\connect"
set sd_jars=-cp "%sd_folder%\*"
if exist "%sd_folder%" goto options

if "%SPLASHDAM_NO_BUILD%"=="1" goto built
"%sd_java%" -XX:TieredStopAtLevel=1 "%sd_root%\bin\Build.java" "%sd_root%" 1>&2 <nul
if errorlevel 1 exit /b 1
:built
set "sd_launcher=%sd_root%\target\launcher"
if not exist "%sd_launcher%\current" goto not_built
set "sd_folder="
for /f "usebackq delims=" %%l in ("%sd_launcher%\current") do if not defined sd_folder set "sd_folder=%sd_launcher%\%%l"
set "sd_connect=%sd_folder%\connect"
set sd_jars="@%sd_folder%\classpath.args"

rem ---------------------------------------------------------------- options
:options
if not "%sd_command%"=="broker" goto read_options
set SPLASHDAM_JAVA_OPTS=%KAFKA_HEAP_OPTS% %SPLASHDAM_JAVA_OPTS%
rem Otherwise the broker would report this variable as ignored.
set "KAFKA_HEAP_OPTS="
:read_options
set sd_given=given %JAVA_TOOL_OPTIONS% %JDK_JAVA_OPTIONS% %_JAVA_OPTIONS% %SPLASHDAM_JAVA_OPTS%
set sd_given=%sd_given:"=%
for %%v in (flags with_archive making_archive is_named replaced_collector replaced_heap) do set "sd_%%v="
for /f "usebackq eol=# tokens=1,2*" %%a in ("%sd_root%\bin\java-options") do call :read_line "%%a" "%%b" "%%c"
set sd_flags=%sd_flags% "-Dsplashdam.connect.dir=%sd_connect%"
if "%sd_command%"=="perf" set sd_flags=%sd_flags% "-Dsplashdam.launcher=%sd_root%\bin\splashdam.cmd"

rem ---------------------------------------------------------------- class archive
rem An empty file records that Java could not make the archive. A read-only installation has none.
set "sd_archive=%sd_folder%\%sd_version%.archive"
if not exist "%sd_archive%" if not "%SPLASHDAM_NO_BUILD%"=="1" call :make_archive
if not exist "%sd_archive%" goto start
for %%f in ("%sd_archive%") do set "sd_bytes=%%~zf"
if not "%sd_bytes%"=="0" set sd_flags=%sd_flags% "-XX:AOTCache=%sd_archive%" %sd_with_archive%

:start
"%sd_java%" %sd_flags% %SPLASHDAM_JAVA_OPTS% %sd_jars% io.splashdam.app.Main %*
exit /b %ERRORLEVEL%

:no_java
echo splashdam: no Java at "%sd_java%"; install Java 25 or newer, or set JAVA_HOME 1>&2
exit /b 1

:old_java
echo splashdam: "%sd_java%" is version %sd_version%; install Java 25 or newer, or set JAVA_HOME 1>&2
exit /b 1

:not_built
echo splashdam: nothing is built in "%sd_root%" yet; unset SPLASHDAM_NO_BUILD once 1>&2
exit /b 1

rem Gets the commands, the kind and the options of a line of bin\java-options.
:read_line
if "%~1"=="replaced-by" goto find_replacement
if "%~1"=="with-archive" set "sd_with_archive=%sd_with_archive% %~3"
if "%~1"=="making-archive" set "sd_making_archive=%sd_making_archive% %~3"
if "%~1"=="all" set "sd_making_archive=%sd_making_archive% %~3"
if "%~1"=="all" goto add_options
if "%~1"=="other" if not defined sd_is_named goto add_options
set "sd_applies="
for %%n in (%~1) do if "%%n"=="%sd_command%" set "sd_applies=1"
for %%n in (%~1) do if "%%n"=="%sd_command%:%sd_variant%" set "sd_applies=1"
if not defined sd_applies exit /b
set "sd_is_named=1"
:add_options
if not defined sd_replaced_%~2 set "sd_flags=%sd_flags% %~3"
exit /b

:find_replacement
for %%o in (%~3) do call :replace_if_given %~2 %%o
exit /b

:replace_if_given
call set "sd_rest=%%sd_given:%2=%%"
if not "%sd_rest%"=="%sd_given%" set "sd_replaced_%1=1"
exit /b

:make_archive
setlocal
for %%v in (JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS SPLASHDAM_COMMAND_CONFIG) do set "%%v="
set "sd_data=%sd_archive%.%RANDOM%"
mkdir "%sd_data%" 2>nul
if not exist "%sd_data%" exit /b
echo splashdam: caching the classes for Java %sd_version%, so that later starts are faster (takes a few seconds) 1>&2
"%sd_java%" %sd_making_archive% "-XX:AOTCacheOutput=%sd_data%\classes" %sd_jars% io.splashdam.app.TrainingRun "%sd_data%" >nul 2>&1 <nul
if "%ERRORLEVEL%"=="0" if exist "%sd_data%\classes" move /y "%sd_data%\classes" "%sd_archive%" >nul
rmdir /s /q "%sd_data%"
if exist "%sd_archive%" exit /b
type nul >"%sd_archive%"
echo splashdam: could not prepare faster starts; the next start tries again if you delete "%sd_archive%" 1>&2
exit /b
