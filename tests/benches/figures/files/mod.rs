//! Compares a group that has few receipts with the same group when it has many.

mod home;

use std::fs;
use std::path::Path;

use serde_json::json;

use self::home::Home;
use crate::common::{Failure, binary, say};
use crate::group_size::bulk::Bulk;
use crate::group_size::site::Site;
use crate::group_size::{data, default_site, member, setup};

const MEMBERS: usize = 60;
const MEGABYTE: u64 = 1_000_000;
const ROUNDS: usize = 9;
/// Commands run in a home, and these files are beside it.
const ARCHIVE: &str = "../archive.json";
const BACKUP: &str = "../backup.tar.gz";

/// Each figure's label and value.
type Figures = Vec<(&'static str, f64)>;

/// A stopped site whose group has no receipts.
struct StoppedSite {
    home: Home,
    group: String,
    /// The address of the key `operator`, which belongs to member 1.
    secretary: String,
}

pub async fn measure(sizes: [u64; 2]) -> Result<(), Failure> {
    let folder = tempfile::tempdir()?;
    let club = StoppedSite::found(&folder.path().join("empty")).await?;
    let [small, large] = sizes;
    let quota = (2 * small.max(large) + 100).to_string();
    club.home
        .run(&["site", "group", "quota", &club.group, &quota])
        .await?;
    let first = club.measure(small * MEGABYTE).await?;
    let second = club.measure(large * MEGABYTE).await?;
    say(&format!(
        "| Receipts | {small} MB | {large} MB | Ratio |\n|---|--:|--:|--:|"
    ));
    for ((label, first), (_, second)) in first.into_iter().zip(second) {
        say(&format!(
            "| {label} | {first:.2} | {second:.2} | {:.2} |",
            second / first
        ));
    }
    Ok(())
}

fn megabytes(bytes: u64) -> f64 {
    bytes as f64 / MEGABYTE as f64
}

impl StoppedSite {
    async fn found(path: &Path) -> Result<Self, Failure> {
        let home = Home {
            binary: binary()?,
            path: path.to_owned(),
        };
        let site = home.start().await?;
        let mut bulk = Bulk::found(&site, &setup::template(&site).await, MEMBERS).await?;
        bulk.add_entries(10).await?;
        default_site::complete(&site, &mut bulk, &[]).await?;
        let group = bulk.group.clone();
        let secretary = bulk.operator_address()?;
        drop(bulk);
        site.catch_up().await?;
        site.stop();
        Ok(Self {
            home,
            group,
            secretary,
        })
    }

    async fn measure(&self, bytes: u64) -> Result<Figures, Failure> {
        let folder = tempfile::tempdir()?;
        let home = self.home.copy_to(&folder.path().join("old"))?;
        let bytes = home.add_old_receipts(&self.group, bytes).await?;
        let site = home.start().await?;
        let migration = site.peak_memory()?;
        self.require_files(&site, bytes).await?;
        site.stop();
        let database = home.database_bytes()?;

        let site = home.start().await?;
        let idle = site.peak_memory()?;
        let download = self.transfer(&home, &site, "archive").await?;
        let export = site.peak_memory()?;
        let read = self.add_receipts(&site).await?;
        site.stop();

        let backup = home.run(&["backup", BACKUP]).await?;
        let backup_bytes = fs::metadata(home.path.join(BACKUP))?.len();
        fs::remove_dir_all(&home.path)?;
        let restore = home.run(&["restore", BACKUP]).await?;
        fs::remove_dir_all(&home.path)?;

        let new_home = self.home.copy_to(&folder.path().join("new"))?;
        new_home.await_import(&self.group, &self.secretary).await?;
        let site = new_home.start().await?;
        let upload = self.transfer(&new_home, &site, "import").await?;
        let import = site.peak_memory()?;
        self.require_files(&site, bytes).await?;
        site.stop();
        Ok(vec![
            ("Read to add a receipt, kB", read as f64 / 1e3),
            ("Peak memory to start, MB", megabytes(idle)),
            ("Peak memory to migrate, MB", megabytes(migration)),
            ("Peak memory to export: the site, MB", megabytes(export)),
            (
                "Peak memory to export: the command, MB",
                megabytes(download),
            ),
            ("Peak memory to import: the site, MB", megabytes(import)),
            ("Peak memory to import: the command, MB", megabytes(upload)),
            ("Peak memory to back up, MB", megabytes(backup)),
            ("Peak memory to restore, MB", megabytes(restore)),
            (
                "The migrated database, against its files",
                database as f64 / bytes as f64,
            ),
            (
                "A backup, against its files",
                backup_bytes as f64 / bytes as f64,
            ),
        ])
    }

    async fn transfer(&self, home: &Home, site: &Site, command: &str) -> Result<u64, Failure> {
        let origin = site.origin();
        home.run(&[
            "register",
            command,
            &self.group,
            ARCHIVE,
            "--key",
            "operator",
            "--passphrase-file",
            "passphrase",
            "--relayer",
            &origin,
        ])
        .await
    }

    async fn require_files(&self, site: &Site, bytes: u64) -> Result<(), Failure> {
        let reader = member::signed_in(site, 1).await;
        let (_, usage) = reader
            .api_get(&format!("/api/v1/groups/{}/storage", self.group))
            .await;
        if usage["used_bytes"] != bytes {
            return Err(format!("expected {bytes} bytes of files, but found {usage}").into());
        }
        Ok(())
    }

    /// Returns the median of the bytes read for a request. Its receipt is small, so that it hides no other reading.
    async fn add_receipts(&self, site: &Site) -> Result<u64, Failure> {
        let payee = member::signed_in(site, 2).await;
        let path = format!("/api/v1/groups/{}/books/payments", self.group);
        let mut samples = Vec::new();
        for nth in 0..ROUNDS {
            let receipt = json!({ "name": "receipt.txt", "content": cosmwasm_std::to_base64(data::text(nth)) });
            let request = json!({ "payee": "me", "amount": 100 + nth, "description": data::title(nth), "receipt": receipt });
            let before = site.bytes_read()?;
            let (status, response) = payee.api_post(&path, &request).await;
            if status != 200 {
                return Err(format!("the receipt was refused: {response}").into());
            }
            samples.push(site.bytes_read()? - before);
        }
        samples.sort_unstable();
        Ok(samples[ROUNDS / 2])
    }
}
