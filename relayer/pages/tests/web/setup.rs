//! Builds a set-up once in each test run, and gives every test its own copy.
//!
//! To share a set-up, declare `static FUNDED: Setup = Setup::new()`, and return `FUNDED.copy(build).await`. A copy has
//! the same chain, databases and sessions. It has a new web address and an empty mailbox.

use std::collections::BTreeMap;
use std::sync::Mutex;
use std::time::Duration;

use folkmoot_daemon::config::{Config, Secret, Site};
use folkmoot_mail::Mail;
use futures::future::LocalBoxFuture;
use harness::port::ReservedPort;
use harness::world::SavedWorld;
use sqlx::{AnyConnection, Connection};
use tokio::sync::{OnceCell, oneshot};

use super::outbox::eventually;
use super::two_sites::{settle_clubs, start_relay};
use super::{Browser, Club, Mailbox};

/// In bytes. A debug build needs much stack for long `async` functions.
const STACK_SIZE: usize = 16 * 1024 * 1024;

/// One site of a set-up.
pub(super) struct Part {
    pub(super) club: Club,
    pub(super) port: Option<ReservedPort>,
    /// The addresses that the tests need.
    pub(super) groups: Vec<String>,
    pub(super) browsers: Vec<Browser>,
}

/// The result of a set-up, which can be taken apart and assembled again.
pub(super) trait Parts: 'static {
    fn into_parts(self) -> Vec<Part>;
    fn from_parts(parts: Vec<Part>) -> Self;
}

impl Parts for Club {
    fn into_parts(self) -> Vec<Part> {
        vec![Part {
            club: self,
            port: None,
            groups: Vec::new(),
            browsers: Vec::new(),
        }]
    }

    fn from_parts(parts: Vec<Part>) -> Self {
        let [Part { mut club, .. }] = array(parts);
        // The port is no longer reserved, so a restart needs a new one.
        club.config.listen.set_port(0);
        club
    }
}

/// Converts a list whose length is known.
pub(super) fn array<T, const N: usize>(items: Vec<T>) -> [T; N] {
    items.try_into().ok().unwrap()
}

pub(super) struct Setup(OnceCell<Vec<SavedPart>>);

impl Setup {
    pub(super) const fn new() -> Self {
        Self(OnceCell::const_new())
    }

    /// Returns the one set-up with this name. Use it if the result depends on arguments, and put them all in the name.
    pub(super) fn named(name: String) -> &'static Self {
        static ALL: Mutex<BTreeMap<String, &Setup>> = Mutex::new(BTreeMap::new());
        let mut all = ALL.lock().unwrap();
        all.entry(name)
            .or_insert_with(|| Box::leak(Box::new(Self::new())))
    }

    /// Returns a copy of the result of `build`.
    pub(super) fn copy<T: Parts, F: Future<Output = T> + 'static>(
        &'static self,
        build: impl FnOnce() -> F + Send + 'static,
    ) -> LocalBoxFuture<'static, T> {
        let build: Builder = Box::new(|| Box::pin(async { build().await.into_parts() }));
        Box::pin(async move {
            let saved = self.0.get_or_init(|| build_and_save(build)).await;
            T::from_parts(start(saved).await)
        })
    }
}

type Builder = Box<dyn FnOnce() -> LocalBoxFuture<'static, Vec<Part>> + Send>;

struct SavedPart {
    world: SavedWorld,
    site: Site,
    /// The database from which each copy starts, if the set-up uses PostgreSQL.
    postgres: Option<Secret>,
    /// The original's address, which its partners have stored.
    url: String,
    club_group: String,
    groups: Vec<String>,
    browsers: Vec<Browser>,
}

/// Uses a thread of its own, so that a test's stack and tasks are the same whether or not the test comes first.
async fn build_and_save(build: Builder) -> Vec<SavedPart> {
    let (sender, saved) = oneshot::channel();
    let run = move || {
        let mut builder = tokio::runtime::Builder::new_current_thread();
        let runtime = builder.enable_all().build().unwrap();
        let parts = runtime.block_on(async { save(build().await).await });
        drop(sender.send(parts));
    };
    let thread = std::thread::Builder::new().stack_size(STACK_SIZE);
    thread.spawn(run).unwrap();
    saved.await.expect("the set-up failed")
}

async fn save(parts: Vec<Part>) -> Vec<SavedPart> {
    let clubs: Vec<_> = parts.iter().map(|part| &part.club).collect();
    for club in &clubs {
        wait_for_pairings(club, &clubs).await;
    }
    let mut saved = Vec::new();
    // The sites that still run may call those that have stopped.
    let mut ports = Vec::new();
    for part in parts {
        let club = part.club;
        let url = club.relay.site().unwrap().url().to_owned();
        ports.push(part.port);
        club.relay.stop().await.unwrap();
        saved.push(SavedPart {
            world: club.world.save().await,
            site: club.config.pages.unwrap(),
            postgres: club.config.postgres,
            url,
            club_group: club.group,
            groups: part.groups,
            browsers: part.browsers,
        });
    }
    saved
}

/// A copy with an unfinished pairing would call the original's address. A pairing's next step is due once time has
/// passed on `all` the sites.
async fn wait_for_pairings(club: &Club, all: &[&Club]) {
    let file = club.config.database.with_extension("pages.sqlite");
    let mut db = connect(&club.config, &file).await;
    let have_ended = async || {
        let query = "SELECT count(*) FROM venture_pairings WHERE calls_until > 0";
        let count: i64 = sqlx::query_scalar(query).fetch_one(&mut db).await.unwrap();
        if count > 0 {
            for site in all {
                site.waits(Duration::from_secs(1)).await;
            }
        }
        count == 0
    };
    eventually("the pairings to end", have_ended).await;
    db.close().await.unwrap();
}

async fn start(saved: &[SavedPart]) -> Vec<Part> {
    let ports: Vec<_> = saved.iter().map(|_| ReservedPort::any()).collect();
    let mut moves = Vec::new();
    for (part, port) in saved.iter().zip(&ports) {
        let new_url = format!("http://localhost:{}", port.address().port());
        moves.push((part.url.as_str(), new_url));
    }
    let mut parts = Vec::new();
    for (part, port) in saved.iter().zip(ports) {
        parts.push(part.start(port, &moves).await);
    }
    match parts.as_slice() {
        [only] => only.club.settles().await,
        linked => {
            drop(settle_clubs(&linked.iter().map(|part| &part.club).collect::<Vec<_>>()).await);
        }
    }
    parts
}

impl SavedPart {
    /// `moves` has the old and the new address of each site in the set-up.
    async fn start(&self, port: ReservedPort, moves: &[(&str, String)]) -> Part {
        let world = self.world.start().await;
        let mailbox = Mailbox::open();
        let site = Site {
            mail: Some(Mail::new(&mailbox.url, "club@example.org").unwrap()),
            ..self.site.clone()
        };
        let postgres = match &self.postgres {
            Some(Secret(original)) => Some(Secret(faults::copy_postgres_database(original).await)),
            None => None,
        };
        let config = Config {
            postgres,
            pages: Some(site),
            listen: port.address(),
            ..world.config("relay.db")
        };
        for (old_url, new_url) in moves {
            if *old_url != self.url {
                move_partner(&config, old_url, new_url).await;
            }
        }
        let relay = start_relay(&world, &config, &self.club_group).await;
        let browsers = self.browsers.iter();
        Part {
            browsers: browsers.map(|browser| browser.copy_for(&relay)).collect(),
            groups: self.groups.clone(),
            port: Some(port),
            club: Club {
                world,
                relay,
                group: self.club_group.clone(),
                config,
                mailbox,
            },
        }
    }
}

/// A site that moves announces its new address, but sites that move together couldn't reach each other to do that.
async fn move_partner(config: &Config, old_url: &str, new_url: &str) {
    let mut db = connect(config, &config.database).await;
    let update = sqlx::query("UPDATE links SET partner_url = $2 WHERE partner_url = $1");
    let update = update.bind(old_url).bind(new_url);
    update.execute(&mut db).await.unwrap();
    db.close().await.unwrap();
}

/// Opens the site's PostgreSQL database if it has one, and otherwise `file`.
async fn connect(config: &Config, file: &std::path::Path) -> AnyConnection {
    sqlx::any::install_default_drivers();
    let url = match &config.postgres {
        Some(Secret(url)) => url.clone(),
        None => format!("sqlite://{}", file.display()),
    };
    AnyConnection::connect(&url).await.unwrap()
}
