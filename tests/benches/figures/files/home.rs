//! A site's folder, which the benchmark fills and runs commands in.

use std::fs;
use std::io::Read;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;

use folkmoot_protocol::reference::Reference;
use sqlx::{Connection, SqliteConnection};
use test_support::program;

use crate::common::{Failure, pick};
use crate::group_size::site::Site;

const DATABASE: &str = "folkmoot.pages.sqlite";
const POLL: Duration = Duration::from_millis(5);

pub struct Home {
    pub binary: PathBuf,
    pub path: PathBuf,
}

impl Home {
    pub fn copy_to(&self, path: &Path) -> Result<Self, Failure> {
        let copied = Command::new("cp")
            .arg("-a")
            .arg(&self.path)
            .arg(path)
            .status()?;
        if !copied.success() {
            return Err("the site wasn't copied".into());
        }
        Ok(Self {
            binary: self.binary.clone(),
            path: path.to_owned(),
        })
    }

    pub async fn start(&self) -> Result<Site, Failure> {
        Site::start(&self.binary, &self.path).await
    }

    /// Runs a command, and returns its peak memory in bytes. The kernel's counter is read until the process ends.
    pub async fn run(&self, arguments: &[&str]) -> Result<u64, Failure> {
        fs::create_dir_all(&self.path)?;
        let mut command = program::command(&self.binary, &self.path);
        let mut child = command.args(arguments).stdout(Stdio::null()).spawn()?;
        let mut kilobytes: u64 = 0;
        while child.try_wait()?.is_none() {
            let status = fs::read_to_string(format!("/proc/{}/status", child.id()))?;
            if let Some(peak) = status.lines().find_map(|line| line.strip_prefix("VmHWM:")) {
                kilobytes = peak.trim_end_matches("kB").trim().parse()?;
            }
            tokio::time::sleep(POLL).await;
        }
        if !child.wait()?.success() {
            return Err(format!("{arguments:?} failed").into());
        }
        Ok(kilobytes * 1_024)
    }

    pub fn database_bytes(&self) -> Result<u64, Failure> {
        Ok(fs::metadata(self.path.join(DATABASE))?.len())
    }

    async fn connect(&self) -> Result<SqliteConnection, Failure> {
        let url = format!("sqlite:{}", self.path.join(DATABASE).display());
        Ok(SqliteConnection::connect(&url).await?)
    }

    /// Stores random receipts of 20 kB to 2 MB as release 0.1.1 did, until they have `bytes`. Returns their exact size.
    pub async fn add_old_receipts(&self, group: &str, bytes: u64) -> Result<u64, Failure> {
        // A debug build of the benchmark would take minutes to encode a gigabyte itself.
        let mut encoder = Command::new("base64")
            .args(["-w0", "/dev/urandom"])
            .stdout(Stdio::piped())
            .spawn()?;
        let mut random = encoder.stdout.take().ok_or("base64 has no output")?;
        let mut database = self.connect().await?;
        let mut stored = 0;
        for nth in 0.. {
            let largest = [200_000, 1_400_000, 1_980_000][pick(nth, 30, 3)];
            let triples = (20_000 + pick(nth, 31, largest)) / 3;
            let mut body = vec![0; triples * 4];
            random.read_exact(&mut body)?;
            let body = String::from_utf8(body)?;
            let salt = format!("{:032x}", pick(nth, 32, usize::MAX));
            sqlx::query(
                "INSERT INTO private_texts (grp, hash, kind, salt, body, seat, at, version) \
                 VALUES ($1, $2, 'file', $3, $4, 0, unixepoch(), 1)",
            )
            .bind(group)
            .bind(Reference::of(&salt, &body).hex())
            .bind(salt)
            .bind(body)
            .execute(&mut database)
            .await?;
            stored += triples as u64 * 3;
            if stored >= bytes {
                break;
            }
        }
        encoder.kill()?;
        encoder.wait()?;
        database.close().await?;
        Ok(stored)
    }

    /// Turns a stopped site into a group's new host: it has the chain, lacks the register, and lets `importer` import.
    pub async fn await_import(&self, group: &str, importer: &str) -> Result<(), Failure> {
        let mut database = self.connect().await?;
        for statement in [
            "DELETE FROM private_texts WHERE grp = $1",
            "DELETE FROM registers WHERE grp = $1",
        ] {
            sqlx::query(statement)
                .bind(group)
                .execute(&mut database)
                .await?;
        }
        database.close().await?;
        fs::remove_file(self.path.join("last-seen.json"))?;
        let file = self.path.join("site.toml");
        let settings = fs::read_to_string(&file)?;
        let others = settings
            .lines()
            .filter(|line| !line.starts_with("founders"));
        let others = others.collect::<Vec<_>>().join("\n");
        Ok(fs::write(
            file,
            format!("founders = [{importer:?}]\n{others}\n"),
        )?)
    }
}
