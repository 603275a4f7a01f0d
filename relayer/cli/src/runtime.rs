//! Process-wide setup: the async runtime, logging and stop signals.

use folkmoot_daemon::config::Config;
use folkmoot_daemon::log::{self, LogFormat};
use folkmoot_daemon::traces::Traces;

use crate::CliError;

/// The default log filter for commands other than servers.
pub const DEFAULT_LOG_FILTER: &str = "warn";
/// Some stories make a job fail on purpose. Each story checks its own results, so the relayer's warning is only noise.
/// The advice to move files to PostgreSQL is hidden too, because a demo's files are temporary.
pub const DEMO_LOG_FILTER: &str =
    "warn,folkmoot_engine::scheduler::attempt=error,folkmoot_daemon::relay::storage=error";

/// Twice what Linux gives the main thread. Memory is used only as the stack grows.
const STACK_BYTES: usize = 16 * 1024 * 1024;

pub fn build() -> Result<tokio::runtime::Runtime, CliError> {
    tokio::runtime::Builder::new_multi_thread()
        .enable_all()
        .build()
        .map_err(|error| CliError::other("the program can't start its threads", error))
}

/// Runs the program on a thread of its own, because the main thread has only 1 MB of stack on Windows.
pub fn on_large_stack<T: Send + 'static>(
    program: impl FnOnce() -> T + Send + 'static,
) -> Result<T, CliError> {
    let thread = std::thread::Builder::new().name("main".to_owned());
    let thread = thread.stack_size(STACK_BYTES).spawn(program);
    let thread =
        thread.map_err(|error| CliError::other("the program can't start its threads", error))?;
    Ok(thread
        .join()
        .unwrap_or_else(|panic| std::panic::resume_unwind(panic)))
}

/// Raises the limit on open files as far as allowed. The usual 1,024, or 256 on macOS, is less than a server's connections and
/// databases need.
#[cfg(unix)]
fn allow_more_open_files() {
    use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};

    /// macOS refuses a higher limit, even if its maximum is unlimited.
    const WANTED: u64 = if cfg!(target_os = "macos") {
        10_240
    } else {
        65_536
    };

    let Rlimit { current, maximum } = getrlimit(Resource::Nofile);
    let wanted = maximum.map_or(WANTED, |maximum| maximum.min(WANTED));
    if current.is_none_or(|current| current >= wanted) {
        return;
    }
    let raised = Rlimit {
        current: Some(wanted),
        maximum,
    };
    if let Err(error) = setrlimit(Resource::Nofile, raised) {
        let warning =
            format!("warning: the limit on open files can't be raised to {wanted}: {error}");
        crate::output::print_stderr(&warning);
    }
}

/// Starts logging to stderr. `FOLKMOOT_LOG` overrides the default filter.
pub fn start_log(default_filter: &str) -> Result<(), CliError> {
    let wanted = std::env::var("FOLKMOOT_LOG");
    let filter = log::filter(wanted.as_deref().unwrap_or(default_filter))?;
    Ok(log::start(LogFormat::Text, filter, None)?)
}

/// Runs a server with the logging and tracing that its configuration specifies.
pub async fn with_log(
    config: &Config,
    server: impl Future<Output = Result<(), CliError>>,
) -> Result<(), CliError> {
    let traces = config.collector.as_deref().map(Traces::to).transpose();
    let traces = traces.map_err(|error| CliError::other("traces can't be exported", error))?;
    let filter = log::filter(&config.log)?;
    log::start(config.log_format, filter, traces.as_ref())?;
    #[cfg(unix)]
    allow_more_open_files();
    let result = server.await;
    if let Some(traces) = traces {
        traces.end();
    }
    result
}

/// Resolves on Ctrl-C or, on Unix, SIGTERM. Listening starts in the background, without the future being polled.
pub fn stop_signal() -> impl Future<Output = Result<(), CliError>> {
    let failed = |error| CliError::other("can't listen for signals", error);
    let task = tokio::spawn(async move {
        #[cfg(unix)]
        {
            use tokio::signal::unix::{SignalKind, signal};
            let mut terminate = signal(SignalKind::terminate())?;
            tokio::select! {
                pressed = tokio::signal::ctrl_c() => pressed,
                _ = terminate.recv() => Ok(()),
            }
        }
        #[cfg(not(unix))]
        tokio::signal::ctrl_c().await
    });
    async move {
        match task.await {
            Ok(received) => received.map_err(failed),
            Err(error) => Err(CliError::other("can't listen for signals", error)),
        }
    }
}
