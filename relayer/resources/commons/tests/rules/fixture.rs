//! The test fixture: three cooperatives with a mandate of 100.00 EUR, and a fourth without one.
//!
//! A `Scene` applies commands to an in-memory state. `open` creates an aggregate, `tell` and `step` change one, and
//! `adopt` approves its motion. The argument `by` identifies the acting cooperative by its index in `IDS`.

use chrono::{DateTime, TimeDelta, Utc};
use folkmoot_commons::{
    Actor, Caller, Command, Event, Head, Member, Period, Proof, Role, Rule, State, Uuid,
    adoption_command, decide, due,
};
use serde_json::{Value, json};

pub const IDS: [Uuid; 4] = [
    Uuid::from_u128(1),
    Uuid::from_u128(2),
    Uuid::from_u128(3),
    Uuid::from_u128(4),
];

pub struct Scene {
    pub state: State,
    pub log: Vec<Event>,
    pub now: DateTime<Utc>,
    /// The seat of the member who sends the commands.
    pub seat: u32,
}

/// Returns a period, given in hours since midnight UTC on Monday, 1 March 2027.
pub fn hours(from: i64, to: i64) -> Period {
    let [start, end] = [from, to].map(|hour| {
        "2027-03-01T00:00:00Z".parse::<DateTime<Utc>>().unwrap() + TimeDelta::hours(hour)
    });
    Period { start, end }
}

pub fn eur(cents: i64) -> Value {
    json!({ "cents": cents, "currency": "EUR" })
}

pub fn shares(weights: &[(usize, u32)]) -> Value {
    weights
        .iter()
        .map(|(nth, weight)| json!({ "cooperative": IDS[*nth], "weight": weight }))
        .collect()
}

pub fn with(mut base: Value, more: Value) -> Value {
    base.as_object_mut()
        .unwrap()
        .extend(more.as_object().unwrap().clone());
    base
}

impl Scene {
    pub fn new() -> Self {
        let mut scene = Self {
            state: State::default(),
            log: Vec::new(),
            now: hours(0, 1).start,
            seat: 1,
        };
        for (nth, id) in IDS.into_iter().enumerate() {
            let arrangements = json!({ "server": "https://a.example", "stewards": [1], "mandate": (nth < 3).then(|| eur(10_000)) });
            let tender = json!({ "currency": "EUR", "denom": "ueur", "units_per_cent": 1 });
            let data = json!({ "legal_name": "Coop", "domain": format!("{nth}.example"), "governance_model": "majority", "group": id, "tender": tender, "arrangements": arrangements });
            scene
                .run(Command {
                    event_id: id,
                    ..scene.command(nth, "cooperative_proposed", Some(id), data)
                })
                .unwrap();
            scene.adopt(id, &[nth]).unwrap();
        }
        scene
    }

    pub fn caller(&self, by: usize, role: Role) -> Caller {
        Caller {
            wallet: String::new(),
            actor: Some(Actor {
                cooperative: IDS[by],
                member: Some(Member::id(IDS[by], self.seat)),
            }),
            roles: [role].into(),
        }
    }

    pub fn command(&self, by: usize, name: &str, about: Option<Uuid>, data: Value) -> Command {
        let fact = serde_json::from_value(json!({ "event_type": name, "data": data })).unwrap();
        Command::new(
            self.caller(by, Role::Member).actor.unwrap(),
            &self.log.len().to_string(),
            about,
            fact,
        )
    }

    /// Applies a command, and then any commands that become due. Returns the aggregate's id.
    pub fn run(&mut self, command: Command) -> Result<Uuid, Rule> {
        let decided = decide(&self.state, &command, self.now).map_err(|refusal| refusal.rule)?;
        self.state.put(decided.aggregate);
        self.log.push(decided.event);
        self.wait(0);
        Ok(command.aggregate_id)
    }

    pub fn wait(&mut self, hours: i64) {
        self.now += TimeDelta::hours(hours);
        let next = due(&self.state, self.now).next();
        next.map(|command| self.run(command)).transpose().unwrap();
    }

    pub fn open(&mut self, by: usize, name: &str, data: Value) -> Result<Uuid, Rule> {
        self.run(self.command(by, name, None, data))
    }

    /// Sends a command to an existing aggregate, and returns its new status.
    pub fn tell(
        &mut self,
        by: usize,
        name: &str,
        id: Uuid,
        data: Value,
    ) -> Result<&'static str, Rule> {
        self.run(self.command(by, name, Some(id), data))
            .map(|id| self.status(id))
    }

    pub fn step(&mut self, by: usize, name: &str, id: Uuid) -> Result<&'static str, Rule> {
        self.tell(by, name, id, json!({}))
    }

    pub fn adopt(&mut self, id: Uuid, by: &[usize]) -> Result<&'static str, Rule> {
        let motion = self.head(id).motion.clone().ok_or(Rule::OutOfTurn)?;
        let proof = |nth: &usize| Proof {
            cooperative: IDS[*nth],
            group: nth.to_string(),
            proposal: self.log.len() as u64,
            version: 1,
            content_hash: String::new(),
            document: motion.document.clone(),
            document_version: Some(1),
            sha256: motion.sha256.clone(),
            height: 1,
        };
        self.run(adoption_command(
            self.state.get(id).unwrap(),
            by.iter().map(proof).collect(),
        ))
        .map(|id| self.status(id))
    }

    pub fn head(&self, id: Uuid) -> &Head {
        &self.state.get(id).unwrap().head
    }

    pub fn status(&self, id: Uuid) -> &'static str {
        self.head(id).status.as_str()
    }

    pub fn owed(&self, id: Uuid) -> Vec<i64> {
        self.head(id)
            .owed()
            .iter()
            .map(|payment| payment.amount.cents)
            .collect()
    }

    /// Registers a van for the first cooperative: 10.01 EUR an hour, a 50.00 EUR deposit, and a 50% fee for cancelling
    /// with less than a day's notice.
    pub fn van(&mut self, more: Value) -> Result<Uuid, Rule> {
        let cost = json!({ "rate": eur(1_001), "per": "hour", "deposit": eur(5_000), "cancellation": { "notice_hours": 24, "fee_percent": 50 } });
        self.open(0, "resource_registered", with(json!({ "name": "Van", "resource_type": "vehicle", "access_model": "open", "cost_model": cost }), more))
    }

    pub fn book(
        &mut self,
        by: usize,
        van: Uuid,
        period: Period,
        more: Value,
    ) -> Result<Uuid, Rule> {
        self.open(
            by,
            "booking_requested",
            with(json!({ "resource_id": van, "period": period }), more),
        )
    }

    pub fn exchange(&mut self, by: usize, van: Uuid, more: Value) -> Result<Uuid, Rule> {
        self.open(by, "resource_exchange_proposed", with(json!({ "resource_id": van, "requesting_cooperative": IDS[by], "offering_cooperative": IDS[0] }), more))
    }
}
