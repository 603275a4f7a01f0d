//! Runs `folkmoot serve` as a child process, and reads what it uses from `/proc`.

use std::collections::HashMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use folkmoot_chain::Client;
use harness::http;
use harness::mailbox::Mailbox;
use harness::server::{SERVE, Server};
use sqlx::{Connection, SqliteConnection};
use test_support::program;

use crate::common::Failure;

/// Without a public address, a site offers no passkeys.
const PUBLIC_URL: [&str; 2] = ["--public-url", "http://localhost:1"];
const POLL: Duration = Duration::from_millis(200);
/// For a wait that is timed.
pub const QUICK_POLL: Duration = Duration::from_millis(20);
/// The site counts as quiet after this long with little work.
const QUIET_TIME: Duration = Duration::from_millis(600);
/// The most CPU time that a quiet site uses in that time.
const QUIET_CPU: Duration = Duration::from_millis(30);
/// The unit of the times in `/proc/PID/stat`.
const TICK: Duration = Duration::from_millis(10);
const PATIENCE: Duration = Duration::from_secs(300);

/// Dropping it kills the process.
pub struct Site {
    server: Server,
    pub home: PathBuf,
}

/// The site's counters at one moment.
pub struct Reading {
    at: Instant,
    /// Nanoseconds on a CPU, by thread. The total in `/proc/PID/stat` counts only in steps of 10 ms.
    threads: HashMap<PathBuf, u64>,
    total_cpu: Duration,
    written: u64,
}

/// What the site has used since a [`Reading`].
#[derive(Clone, Copy, Default)]
pub struct Usage {
    pub elapsed: Duration,
    pub cpu: Duration,
    /// Bytes written to disk.
    pub written: u64,
}

impl Usage {
    /// Subtracts what an idle site uses in the same time.
    pub fn above(self, idle: Self) -> Self {
        let share = self.elapsed.as_secs_f64() / idle.elapsed.as_secs_f64();
        let written = (idle.written as f64 * share) as u64;
        Self {
            elapsed: self.elapsed,
            cpu: self.cpu.saturating_sub(idle.cpu.mul_f64(share)),
            written: self.written.saturating_sub(written),
        }
    }
}

impl Site {
    /// Starts the site, and waits until it has caught up with its chain. Its log goes to the file `log` in `home`.
    pub async fn start(binary: &Path, home: &Path) -> Result<Self, Failure> {
        // The server outlives its mailbox, and then discards all mail.
        Self::start_with_mailbox(binary, home, &Mailbox::open()).await
    }

    /// Like [`Self::start`], and keeps the site's mail.
    pub async fn start_with_mailbox(
        binary: &Path,
        home: &Path,
        mailbox: &Mailbox,
    ) -> Result<Self, Failure> {
        let site = Self::launch(binary, home, &mail_server(mailbox), "", &PUBLIC_URL)?;
        site.catch_up().await?;
        Ok(site)
    }

    /// Like [`Self::start`], with more lines in `relay.toml`. The site keeps its own address, so that partners can reach it.
    pub async fn start_partner(
        binary: &Path,
        home: &Path,
        settings: &str,
    ) -> Result<Self, Failure> {
        let site = Self::launch(binary, home, &mail_server(&Mailbox::open()), settings, &[])?;
        site.catch_up().await?;
        Ok(site)
    }

    /// Like [`Self::start`], but returns as soon as the site reports that it is ready.
    pub async fn start_until_ready(binary: &Path, home: &Path) -> Result<Self, Failure> {
        let mail_server = mail_server(&Mailbox::open());
        let site = Self::launch(binary, home, &mail_server, "", &PUBLIC_URL)?;
        let url = format!("{}/readyz", site.server.addresses.admin);
        let ready = tokio::time::timeout(PATIENCE, async {
            while http::send(http::client().get(&url)).await.0 != 200 {
                tokio::time::sleep(QUICK_POLL).await;
            }
        });
        ready.await.map_err(|_| "the site never became ready")?;
        Ok(site)
    }

    fn launch(
        binary: &Path,
        home: &Path,
        mail_server: &str,
        settings: &str,
        flags: &[&str],
    ) -> Result<Self, Failure> {
        fs::create_dir_all(home)?;
        let mail = format!("mail_server = {mail_server:?}\nmail_from = \"club@example.org\"");
        fs::write(
            home.join("relay.toml"),
            format!("founders = [\"anybody\"]\n{mail}\n{settings}"),
        )?;
        let mut command = program::command(binary, home);
        command.args(SERVE).args(flags);
        // A kept site may have been off for days.
        command.env("FOLKMOOT_TRUST_CLOCK", "true");
        Ok(Self {
            server: Server::start_with(command, home, &home.join("log")),
            home: home.to_owned(),
        })
    }

    /// Stops the site as its host would, so that it saves its state.
    pub fn stop(self) {
        self.server.stop();
    }

    /// Returns the web app's database.
    pub fn database(&self) -> PathBuf {
        self.home.join("folkmoot.pages.sqlite")
    }

    pub async fn connect(&self) -> Result<SqliteConnection, Failure> {
        connect(&self.database()).await
    }

    /// Fails if a ballot went through the page for signing, which a passkey's vote skips.
    pub async fn require_only_short_votes(&self) -> Result<(), Failure> {
        let query = sqlx::query_scalar(
            "SELECT count(*) FROM tokens WHERE kind = 'signing' AND body LIKE '%\"Ballot\":%'",
        );
        match query.fetch_one(&mut self.connect().await?).await? {
            0_i64 => Ok(()),
            count => Err(format!("{count} votes went through the page for signing").into()),
        }
    }

    pub fn pid(&self) -> u32 {
        self.server.pid()
    }

    pub fn public_url(&self) -> &str {
        &self.server.addresses.url
    }

    pub fn origin(&self) -> String {
        self.server.addresses.api.clone()
    }

    pub async fn client(&self) -> Result<Client, Failure> {
        Ok(self.server.client().await)
    }

    /// Waits until the pages show the latest block, and the site is quiet.
    pub async fn catch_up(&self) -> Result<(), Failure> {
        self.wait_for_journal(POLL).await?;
        self.settle().await
    }

    /// Waits until the pages show the latest block.
    pub async fn wait_for_journal(&self, pause: Duration) -> Result<(), Failure> {
        let caught_up = tokio::time::timeout(PATIENCE, self.server.wait_for_journal(pause)).await;
        Ok(caught_up.map_err(|_| "the journal didn't reach the latest block")?)
    }

    /// Waits until the background work has ended.
    pub async fn settle(&self) -> Result<(), Failure> {
        let started = Instant::now();
        while started.elapsed() < PATIENCE {
            let before = self.read()?;
            tokio::time::sleep(QUIET_TIME).await;
            if self.since(&before)?.cpu < QUIET_CPU {
                return Ok(());
            }
        }
        Err("the site never became quiet".into())
    }

    pub fn read(&self) -> Result<Reading, Failure> {
        let threads = thread_times(self.pid())?;
        Ok(Reading {
            at: Instant::now(),
            threads,
            total_cpu: total_cpu(self.pid())?,
            written: self.counter("io", "write_bytes:")?,
        })
    }

    pub fn since(&self, before: &Reading) -> Result<Usage, Failure> {
        let now = self.read()?;
        let threads = now.threads.iter().map(|(thread, time)| {
            time.saturating_sub(before.threads.get(thread).copied().unwrap_or_default())
        });
        // The threads' counters miss any thread that has ended meanwhile. The total doesn't, but has two rounded parts.
        let at_least = (now.total_cpu - before.total_cpu).saturating_sub(2 * TICK);
        Ok(Usage {
            elapsed: now.at - before.at,
            cpu: Duration::from_nanos(threads.sum()).max(at_least),
            written: now.written - before.written,
        })
    }

    /// Returns the largest resident size since the start, in bytes.
    pub fn peak_memory(&self) -> Result<u64, Failure> {
        Ok(self.counter("status", "VmHWM:")? * 1_024)
    }

    /// Returns the bytes that the site has read from files, including those that the kernel had cached.
    pub fn bytes_read(&self) -> Result<u64, Failure> {
        self.counter("io", "rchar:")
    }

    fn counter(&self, file: &str, name: &str) -> Result<u64, Failure> {
        let text = fs::read_to_string(format!("/proc/{}/{file}", self.pid()))?;
        let rest = text.lines().find_map(|line| line.strip_prefix(name));
        let number = rest.and_then(|rest| rest.split_whitespace().next());
        Ok(number.ok_or_else(|| format!("no {name}"))?.parse()?)
    }
}

/// Returns the setting for a mailbox, with a rate limit that holds up no mail.
pub fn mail_server(mailbox: &Mailbox) -> String {
    format!("{}?per_minute=100000", mailbox.url)
}

pub async fn connect(database: &Path) -> Result<SqliteConnection, Failure> {
    let mut connection =
        SqliteConnection::connect(&format!("sqlite:{}", database.display())).await?;
    // A site can hold the lock for long while it bills a large group.
    sqlx::query("PRAGMA busy_timeout = 60000")
        .execute(&mut connection)
        .await?;
    Ok(connection)
}

/// Returns a process's user and system time, including that of threads that have ended.
pub fn total_cpu(pid: u32) -> Result<Duration, Failure> {
    let stat = fs::read_to_string(format!("/proc/{pid}/stat"))?;
    let (_, after_name) = stat.rsplit_once(") ").ok_or("no process name")?;
    let mut total = Duration::ZERO;
    for ticks in after_name.split(' ').skip(11).take(2) {
        total += TICK * ticks.parse::<u32>()?;
    }
    Ok(total)
}

/// Returns the nanoseconds that each of a process's threads has spent on a CPU.
pub fn thread_times(pid: u32) -> Result<HashMap<PathBuf, u64>, Failure> {
    let mut threads = HashMap::new();
    for thread in fs::read_dir(format!("/proc/{pid}/task"))? {
        let path = thread?.path();
        // The thread may have ended.
        if let Ok(counters) = fs::read_to_string(path.join("schedstat")) {
            let time = counters.split(' ').next().unwrap_or_default();
            threads.insert(path, time.parse()?);
        }
    }
    Ok(threads)
}
