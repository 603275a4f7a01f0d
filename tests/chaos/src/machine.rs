//! Simulates a relayer's host: its disk, its clock, its node, and a process that is restarted after each crash.

use std::fmt::Write as _;
use std::fs::File;
use std::path::PathBuf;
use std::time::{Duration, Instant};

use faults::{Disk, Gate, Proxy};
use folkmoot_chain::Node;
use folkmoot_engine::faults::FaultPoint;

use crate::chain_params::{DENOM, GAS_PRICE, PREFIX};
use crate::process::Process;
use crate::relayer::{Order, Start};
use crate::town::{CARRIER, Town, relayer_of};
use crate::trouble::{Kind, Trouble, held, mute, refused};
use crate::world::Stage;

/// The size of the fillable disk, which has room for several databases.
const DISK: &str = "16m";

/// The API addresses of a relayer and its peers.
#[derive(Debug, Clone)]
pub struct Peers {
    /// The IP address and port that this relayer listens on.
    pub own: String,
    /// The addresses of the other relayers.
    pub others: Vec<String>,
}

/// One relayer's host, and the faults that are active on it.
pub struct Machine<'a> {
    stage: &'a Stage,
    town: &'a Town,
    /// The relayer's index in this run.
    nth: usize,
    /// The proxy that injects faults between the relayer and its node.
    pub proxy: Proxy,
    /// Healthy nodes to fail over to.
    other_nodes: Vec<String>,
    peers: Peers,
    /// Holds the configuration and the databases.
    folder: PathBuf,
    disk: Option<Disk>,
    /// The number of times that the database was replaced. It is part of the database's file name.
    disks: u32,
    process: Option<Process>,
    /// The armed fault point, as its index and the number of hits until the crash.
    place_to_die: Option<(usize, u32)>,
    /// The process is killed when a request reaches this gate.
    gate: Option<Gate>,
    /// The time at which the process will be killed.
    last_moment: Option<Instant>,
    lives: Option<Duration>,
    first_reads_fail: bool,
    wrong_by: i64,
    old: Option<Vec<(String, Vec<u8>)>>,
    /// Whether a rate limit is active.
    is_limited: bool,
    /// Whether the process may have lowered its rate, which it keeps after the limit is gone.
    pub is_throttled: bool,
    /// The number of crashes so far.
    pub deaths: u32,
}

impl<'a> Machine<'a> {
    /// Prepares the machine without starting its relayer.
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
            is_limited: false,
            is_throttled: false,
            deaths: 0,
            folder,
        }
    }

    /// Mounts a small disk that can be filled. Returns false if the system doesn't allow mounting.
    pub fn has_small_disk(&mut self) -> bool {
        self.disk = Disk::at(&self.folder, DISK);
        self.disk.is_some()
    }

    fn database(&self) -> String {
        format!("relay-{}.db", self.disks)
    }

    /// Injects a fault, which stays active until [`Self::recovers`].
    pub async fn suffers(&mut self, trouble: &Trouble) {
        self.is_limited = trouble.is_rate_limit();
        self.is_throttled |= self.is_limited;
        match trouble.kind {
            Kind::Nothing | Kind::SetBack | Kind::Outage => {}
            Kind::Death(point, nth) => {
                let place = FaultPoint::ALL.iter().position(|place| *place == point);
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

    /// Triggers the crashes that must wait until the relayer has work to do.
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

    /// Clears all faults. If the step's fault was an old backup, restarts the relayer from that backup.
    pub fn recovers(&mut self) {
        self.is_limited = false;
        self.arm(None);
        self.last_moment = None;
        self.proxy.clear();
        if let Some(gate) = self.gate.take() {
            gate.open();
        }
        if let Some(disk) = &self.disk {
            // This fails harmlessly if the disk wasn't filled.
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
        self.tell(&Order::Die(place));
    }

    fn be_wrong(&mut self, by: i64) {
        self.wrong_by = by;
        self.tell(&Order::BeWrong(by));
    }

    /// Sends a command to the process, if it is running.
    pub fn tell(&self, order: &Order) {
        if let Some(process) = &self.process {
            process.tell(order);
        }
    }

    /// Copies the database's files, as a snapshot of a running machine would.
    fn copy(&self) -> Vec<(String, Vec<u8>)> {
        let names = ["", "-wal"].map(|part| self.database() + part);
        let files = names.into_iter().filter_map(|name| {
            let bytes = std::fs::read(self.folder.join(&name)).ok()?;
            Some((name, bytes))
        });
        files.collect()
    }

    /// Restores a copy under a new file name, as if on another machine.
    fn put_back(&mut self, files: Vec<(String, Vec<u8>)>) {
        let before = self.database();
        self.disks += 1;
        for (name, bytes) in files {
            let name = name.replace(&before, &self.database());
            std::fs::write(self.folder.join(name), bytes).unwrap();
        }
    }

    /// Kills the process, or records that it has already exited.
    pub fn dies(&mut self) {
        if self.process.take().is_some() {
            self.deaths += 1;
        }
        self.gate = None;
        self.last_moment = None;
        self.place_to_die = None;
        self.is_throttled = self.is_limited;
    }

    /// Starts the process unless it is running.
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
        process.tell(&Order::BeWrong(self.wrong_by));
        process.tell(&Order::Die(self.place_to_die));
        self.process = Some(process);
    }

    pub fn process(&self) -> &Process {
        self.process.as_ref().expect("it was started")
    }

    /// Waits until the process exits or is due to be killed. Returns its error message, if it reported one.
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
        let funding = self.town.funding.settings(&self.town.world);
        let mut text = format!(
            "nodes = {}\nprefix = \"{PREFIX}\"\ndenom = \"{DENOM}\"\ngas_price = \"{GAS_PRICE}\"\n{funding}\n\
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
