//! Starts and stops node processes, taking care never to signal an unrelated process.

use std::fs::{self, File};
use std::io;
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::thread;
use std::time::Duration;

use crate::error::Error;
use crate::folder::{Description, NodeDescription};

const POLL_INTERVAL: Duration = Duration::from_millis(20);

#[derive(Debug, Clone, Copy)]
pub(crate) enum Signal {
    Terminate,
    Kill,
}

/// Starts a node in its own process group, so that Ctrl-C in the terminal does not reach it.
pub(crate) fn start(wasmd: &Path, home: &Path, log: &Path) -> Result<Child, Error> {
    if !cfg!(target_os = "linux") {
        let reason = "local networks of wasmd need Linux";
        return Err(Error::Run {
            program: wasmd.display().to_string(),
            source: io::Error::new(io::ErrorKind::Unsupported, reason),
        });
    }
    let open = || File::options().create(true).append(true).open(log);
    let out = open().map_err(Error::file(log))?;
    let err = open().map_err(Error::file(log))?;
    let mut command = Command::new(wasmd);
    #[cfg(unix)]
    std::os::unix::process::CommandExt::process_group(&mut command, 0);
    let mut child = command
        .arg("--home")
        .arg(home)
        .args(["start", "--log_level", "warn", "--log_no_color"])
        .stdin(Stdio::null())
        .stdout(out)
        .stderr(err)
        .spawn()
        .map_err(|source| Error::Run {
            program: wasmd.display().to_string(),
            source,
        })?;
    // The arguments appear in `/proc` shortly after the process does.
    while !has_argument(child.id(), home) && matches!(child.try_wait(), Ok(None)) {
        thread::sleep(POLL_INTERVAL);
    }
    Ok(child)
}

/// A process's start time, in clock ticks since boot. `None` if it has exited.
pub(crate) fn started(pid: u32) -> Option<u64> {
    let stat = fs::read_to_string(format!("/proc/{pid}/stat")).ok()?;
    // The name is in parentheses and may contain anything, so parse from the last parenthesis.
    let (_, fields) = stat.rsplit_once(')')?;
    let mut fields = fields.split_whitespace();
    let ended = matches!(fields.next()?, "Z" | "X" | "x");
    let started = fields.nth(18)?.parse().ok()?;
    (!ended).then_some(started)
}

/// Returns the node's process id, if it still belongs to the process that we started.
pub(crate) fn running(node: &NodeDescription) -> Option<u32> {
    let pid = node.pid?;
    let same = started(pid)? == node.started? && has_argument(pid, &node.home);
    same.then_some(pid)
}

fn has_argument(pid: u32, wanted: &Path) -> bool {
    let line = fs::read(format!("/proc/{pid}/cmdline")).unwrap_or_default();
    line.split(|byte| *byte == 0)
        .any(|argument| argument == wanted.as_os_str().as_encoded_bytes())
}

/// Signals the node's process and waits for it to exit. Does nothing if the process id has been reused.
pub(crate) fn terminate(
    node: &NodeDescription,
    child: Option<Child>,
    signal: Signal,
) -> Result<(), Error> {
    let ended = match node.pid {
        Some(pid) => signal_and_wait(node, pid, signal),
        None => Ok(()),
    };
    if let Some(mut child) = child {
        // Reap the child, or it stays a zombie.
        let _ = child.wait();
    }
    ended
}

/// Stops all nodes in parallel. If they stopped in turn, the remaining nodes would wait for their missing peers.
pub(crate) fn stop_all(
    description: &mut Description,
    children: &mut [Option<Child>],
) -> Result<(), Error> {
    let nodes = description.nodes.iter_mut().zip(children);
    thread::scope(|scope| {
        let ending: Vec<_> = nodes
            .map(|(node, child)| {
                scope.spawn(move || {
                    terminate(node, child.take(), Signal::Terminate)?;
                    node.pid = None;
                    node.started = None;
                    Ok(())
                })
            })
            .collect();
        ending
            .into_iter()
            .try_for_each(|thread| match thread.join() {
                Ok(ended) => ended,
                Err(panic) => std::panic::resume_unwind(panic),
            })
    })
}

#[cfg(not(target_os = "linux"))]
fn signal_and_wait(_: &NodeDescription, pid: u32, _: Signal) -> Result<(), Error> {
    let source = io::ErrorKind::Unsupported.into();
    Err(Error::Signal { pid, source })
}

#[cfg(target_os = "linux")]
fn signal_and_wait(node: &NodeDescription, pid: u32, signal: Signal) -> Result<(), Error> {
    use rustix::process::{self, Pid, PidfdFlags, pidfd_open, pidfd_send_signal};

    let failed = |error: rustix::io::Errno| Error::Signal {
        pid,
        source: error.into(),
    };
    let Some(handle) = i32::try_from(pid).ok().and_then(Pid::from_raw) else {
        return Ok(());
    };
    let process = match pidfd_open(handle, PidfdFlags::empty()) {
        Ok(process) => process,
        Err(rustix::io::Errno::SRCH) => return Ok(()),
        Err(error) => return Err(failed(error)),
    };
    // A pidfd keeps referring to one process even if its id is reused, so check the owner after opening it.
    if running(node).is_none() {
        return Ok(());
    }
    let send = |signal| match pidfd_send_signal(&process, signal) {
        Ok(()) | Err(rustix::io::Errno::SRCH) => Ok(()),
        Err(error) => Err(failed(error)),
    };
    send(match signal {
        Signal::Terminate => process::Signal::TERM,
        Signal::Kill => process::Signal::KILL,
    })?;
    if !wait_for_exit(node, pid) {
        send(process::Signal::KILL)?;
        wait_for_exit(node, pid);
    }
    Ok(())
}

/// Waits for the process to exit, and returns false on timeout. [`running`] would answer too early: an exiting process
/// loses its arguments before it releases its ports and files.
#[cfg(target_os = "linux")]
fn wait_for_exit(node: &NodeDescription, pid: u32) -> bool {
    /// How long a node may take to shut down before it is killed.
    const SHUTDOWN_TIMEOUT: Duration = Duration::from_secs(15);

    let from = std::time::Instant::now();
    while started(pid) == node.started {
        if from.elapsed() > SHUTDOWN_TIMEOUT {
            return false;
        }
        thread::sleep(POLL_INTERVAL);
    }
    true
}

/// The last lines of a log, for error messages.
pub(crate) fn tail(log: &Path) -> String {
    let text = fs::read(log).unwrap_or_default();
    let text = String::from_utf8_lossy(&text);
    let lines: Vec<&str> = text.lines().collect();
    let from = lines.len().saturating_sub(15);
    lines[from..].join("\n")
}
