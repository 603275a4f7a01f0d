//! A relayer's machine: its disk, its clock, its node, and the process that dies and is started again.

use std::fmt::Write as _;
use std::fs::File;
use std::path::PathBuf;
use std::time::{Duration, Instant};

use faults::{Disk, Gate, Proxy};
use folkmoot_chain::Node;
use folkmoot_daemon::duty::Point;

use crate::chain_params::{DENOM, GAS_PRICE, PREFIX};
use crate::process::Process;
use crate::relayer::{Order, Start};
use crate::town::{CARRIER, Town, relayer_of};
use crate::trouble::{Kind, Trouble, held, mute, refused};
use crate::world::Stage;

/// The most that a relayer may spend for a group a day.
pub const BUDGET: u64 = 20_000;
/// A disk that a database fits on several times.
const DISK: &str = "16m";

/// Where relayers have each other's API.
#[derive(Debug, Clone)]
pub struct Peers {
    /// The address and port that this one listens at.
    pub own: String,
    /// Those of the others.
    pub others: Vec<String>,
}

/// A relayer, its machine and its node.
pub struct Machine<'a> {
    stage: &'a Stage,
    town: &'a Town,
    /// Its place among the relayers of the town.
    nth: usize,
    /// The node that misbehaves.
    pub proxy: Proxy,
    /// Nodes that are well.
    other_nodes: Vec<String>,
    peers: Peers,
    /// Where its files are.
    folder: PathBuf,
    disk: Option<Disk>,
    /// How many databases were lost.
    disks: u32,
    process: Option<Process>,
    /// What is armed: place and times.
    place_to_die: Option<(usize, u32)>,
    /// The process dies when a request comes to it.
    gate: Option<Gate>,
    /// When the process is killed.
    last_moment: Option<Instant>,
    lives: Option<Duration>,
    first_reads_fail: bool,
    wrong_by: i64,
    old: Option<Vec<(String, Vec<u8>)>>,
    /// How often the process has died.
    pub deaths: u32,
}

impl<'a> Machine<'a> {
    /// A machine whose relayer does not run yet.
    pub async fn new(
        stage: &'a Stage,
        town: &'a Town,
        nth: usize,
        second_node: bool,
        peers: Peers,
    ) -> Self {
        let nodes = &town.world.nodes;
        let node = &nodes[nth % nodes.len()];
        let folder = town.world.folder.path().join(format!("machine-{nth}"));
        std::fs::create_dir(&folder).unwrap();
        let others = nodes.iter().filter(|other| second_node || *other != node);
        Self {
            proxy: town.world.proxy(node, town.seed).await,
            other_nodes: others.cloned().collect(),
            stage,
            town,
            nth,
            peers,
            disk: None,
            disks: 0,
            process: None,
            place_to_die: None,
            gate: None,
            last_moment: None,
            lives: None,
            first_reads_fail: false,
            wrong_by: 0,
            old: None,
            deaths: 0,
            folder,
        }
    }

    /// Gives it a small disk of its own. Says whether the system lets us.
    pub fn has_small_disk(&mut self) -> bool {
        self.disk = Disk::at(&self.folder, DISK);
        self.disk.is_some()
    }

    fn database(&self) -> String {
        format!("relay-{}.db", self.disks)
    }

    /// Something goes wrong from now on.
    pub async fn suffers(&mut self, trouble: &Trouble) {
        match trouble.kind {
            Kind::Nothing | Kind::SetBack => {}
            Kind::Death(point, nth) => {
                let place = Point::ALL.iter().position(|place| *place == point);
                self.arm(place.map(|place| (place, nth)));
            }
            Kind::Cut(method) => {
                let (rule, gate) = held(method);
                self.proxy.set(rule);
                self.gate = Some(gate);
            }
            Kind::Killed(after) => self.lives = Some(Duration::from_millis(after)),
            Kind::FirstReads => {
                self.proxy.set(mute());
                self.first_reads_fail = true;
            }
            Kind::LostDisk => {
                self.dies();
                self.disks += 1;
            }
            Kind::OldDisk => self.old = Some(self.copy()),
            Kind::FullDisk => {
                if let Some(disk) = &self.disk {
                    disk.fill().unwrap();
                }
            }
            Kind::Clock(by) => self.be_wrong(by),
            Kind::Node(sick) | Kind::Unreadable(sick) => {
                let status = self.town.world.client.status().await.unwrap();
                let group = self.town.groups.last().expect("there are groups");
                self.proxy.set(sick(status.height, group));
            }
        }
    }

    /// There is something to do now: the moment for a death that waits for that.
    pub fn is_struck(&mut self) {
        if let Some(lives) = self.lives.take() {
            self.last_moment = Some(Instant::now() + lives);
        }
        if std::mem::take(&mut self.first_reads_fail) {
            self.dies();
            self.proxy.clear();
            self.proxy.set(refused());
        }
    }

    /// All is well again.
    pub fn recovers(&mut self) {
        self.arm(None);
        self.last_moment = None;
        self.proxy.clear();
        if let Some(gate) = self.gate.take() {
            gate.open();
        }
        if let Some(disk) = &self.disk {
            // it may not have been full
            let _ = disk.free();
        }
        self.be_wrong(0);
        if let Some(old) = self.old.take() {
            self.dies();
            self.put_back(old);
        }
    }

    fn arm(&mut self, place: Option<(usize, u32)>) {
        self.place_to_die = place;
        self.tell(Order::Die(place));
    }

    fn be_wrong(&mut self, by: i64) {
        self.wrong_by = by;
        self.tell(Order::BeWrong(by));
    }

    /// Tells its process something, if it runs.
    pub fn tell(&self, order: Order) {
        if let Some(process) = &self.process {
            process.tell(order);
        }
    }

    /// The database's files, as a machine that is copied while it runs has them.
    fn copy(&self) -> Vec<(String, Vec<u8>)> {
        let names = ["", "-wal"].map(|part| self.database() + part);
        let files = names.into_iter().filter_map(|name| {
            let bytes = std::fs::read(self.folder.join(&name)).ok()?;
            Some((name, bytes))
        });
        files.collect()
    }

    /// A copy on another disk, as if the machine were another one.
    fn put_back(&mut self, files: Vec<(String, Vec<u8>)>) {
        let before = self.database();
        self.disks += 1;
        for (name, bytes) in files {
            let name = name.replace(&before, &self.database());
            std::fs::write(self.folder.join(name), bytes).unwrap();
        }
    }

    /// Kills its process, or notes that it is dead.
    pub fn dies(&mut self) {
        if self.process.take().is_some() {
            self.deaths += 1;
        }
        self.gate = None;
        self.last_moment = None;
        self.place_to_die = None;
    }

    /// Its process; started, if none runs.
    pub fn starts(&mut self) {
        if self.process.is_some() {
            return;
        }
        let config = self.folder.join("relay.toml");
        std::fs::write(&config, self.config()).unwrap();
        let start = Start {
            edition: self.town.world.edition.clone(),
            now: self.town.world.set_time(),
        };
        let log = self.stage.logs.as_ref().map(|folder| {
            let name = format!("{}-{}.log", self.town.seed, self.nth);
            let file = File::options()
                .create(true)
                .append(true)
                .open(folder.join(name));
            file.unwrap()
        });
        let process = Process::start(&self.stage.program, &config, &start, log);
        process.tell(Order::BeWrong(self.wrong_by));
        process.tell(Order::Die(self.place_to_die));
        self.process = Some(process);
    }

    /// Its process.
    pub fn process(&self) -> &Process {
        self.process.as_ref().expect("it was started")
    }

    /// Until its process is dead, or is to be killed. Gives its last words.
    pub async fn death(&self) -> Option<String> {
        let reached = async {
            match &self.gate {
                Some(gate) => gate.reached(1).await,
                None => std::future::pending().await,
            }
        };
        let moment = async {
            match self.last_moment {
                Some(moment) => tokio::time::sleep_until(moment.into()).await,
                None => std::future::pending().await,
            }
        };
        tokio::select! {
            words = self.process().gone() => words,
            () = reached => None,
            () = moment => None,
        }
    }

    fn config(&self) -> String {
        let quoted = |list: &[String]| format!("{list:?}");
        let mut nodes = vec![self.proxy.url()];
        nodes.extend(self.other_nodes.clone());
        let url = |address: &String| format!("http://{address}");
        let peers: Vec<String> = self.peers.others.iter().map(url).collect();
        let log = match self.stage.logs {
            Some(_) => "warn,folkmoot=debug",
            None => "off",
        };
        let poll = match self.town.world.set_time() {
            Some(_) => 10,
            None => 300,
        };
        let mut text = format!(
            "nodes = {}\nprefix = \"{PREFIX}\"\ndenom = \"{DENOM}\"\ngas_price = \"{GAS_PRICE}\"\nbudget = {BUDGET}\n\
             database = {:?}\nlisten = {:?}\nadmin_listen = \"127.0.0.1:0\"\npublic_url = {:?}\npeers = {}\npoll_interval_ms = {poll}\n\
             websocket = false\ncarrier = \"{CARRIER}\"\nlog = \"{log}\"\n",
            quoted(&nodes),
            self.database(),
            self.peers.own,
            url(&self.peers.own),
            quoted(&peers),
        );
        for (number, address) in self.town.groups.iter().enumerate() {
            let key = relayer_of(number);
            write!(
                text,
                "[[groups]]\naddress = \"{address}\"\nkey = \"{key}\"\n"
            )
            .unwrap();
        }
        text
    }
}
