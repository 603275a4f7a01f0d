//! Chains, proxies and a minimal transport between them.

use cosmwasm_std::{Addr, Api, Checksum, HexBinary, WasmMsg, instantiate2_address, to_json_binary};
use cw_multi_test::ContractWrapper;
use folkmoot_group::msg::ExecuteMsg;
use folkmoot_proxy::contract;
use folkmoot_proxy::msg::{
    InstantiateMsg, LinkView, Position, ProxyMsg, ProxyQuery, Received, Sent, Subject,
};
use folkmoot_proxy::statement::{Answer, Body, Refusal, SignedStatement, Statement, hash};
use folkmoot_proxy::terms::{LinkKind, Party, Terms};
use folkmoot_proxy::vectors::TestKey;
use folkmoot_rules::Seconds;
use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::world::{Attempt, CharterBuilder, Dump, Group, Metered, World, charter, checksum, wasm};

pub const LEAD: Seconds = Seconds::days(3);
const CODE: &[u8] = b"folkmoot-proxy";

/// Starts a chain whose clock is `skew` seconds fast.
pub fn site(chain_id: &str, height: u64, skew: u64) -> World {
    let world = World::new();
    world.app(|app| {
        app.update_block(|block| {
            block.chain_id = chain_id.into();
            block.height = height;
            block.time = block.time.plus_seconds(skew);
        });
    });
    world
}

/// Returns the relayer's key and the spare key of the group with this name.
pub fn keys(group: &str) -> [TestKey; 2] {
    ["relayer", "spare"].map(|role| TestKey::new(&format!("{group} {role}")).unwrap())
}

/// Starts a charter that trusts the proxy's code and lists the accounts of the group with this name.
pub fn rules(group: &str) -> CharterBuilder {
    let accounts = keys(group).map(|key| key.address).to_vec();
    charter()
        .trusts(checksum(CODE))
        .with(|charter| charter.group_accounts = accounts)
}

/// One group's end of a link.
pub struct End {
    pub world: World,
    pub group: Group,
    /// The proxy, which stands for the group at the other end.
    pub proxy: Group,
    /// The keys that the host can sign with.
    pub keys: Vec<TestKey>,
}

pub fn terms(kind: LinkKind, upper: &Group, lower: &Group) -> Terms {
    Terms {
        kind,
        upper: party(upper, lower),
        lower: party(lower, upper),
        period: LEAD,
        max_members: 100,
        documents: Vec::new(),
    }
}

fn party(group: &Group, partner: &Group) -> Party {
    let world = group.world();
    let creator = world.account(&group.name);
    let proxy = world.app(|app| {
        let creator = app.api().addr_canonicalize(creator.as_str()).unwrap();
        let address = instantiate2_address(&checksum(CODE), &creator, partner.name.as_bytes());
        app.api().addr_humanize(&address.unwrap()).unwrap()
    });
    Party {
        name: group.name.clone(),
        url: "https://site.example".into(),
        chain_id: world.app(|app| app.block_info().chain_id),
        group: group.address.to_string(),
        proxy: proxy.into(),
        accounts: keys(&group.name).map(|key| key.address).to_vec(),
        threshold: 1,
    }
}

pub fn create_proxy(terms: &Terms, group: &Group, partner: &Group) -> Attempt {
    let world = group.world();
    let code = ContractWrapper::new(contract::execute, contract::instantiate, contract::query)
        .with_reply(contract::reply)
        .with_checksum(Checksum::generate(CODE));
    let code = Metered::new(Box::new(code), world.meter().clone());
    let code = wasm::beside_if_asked("wasm/folkmoot_proxy.wasm", Box::new(code));
    let msg = WasmMsg::Instantiate2 {
        admin: None,
        code_id: world.app(|app| app.store_code(code)),
        label: partner.name.clone(),
        msg: to_json_binary(&InstantiateMsg {
            terms: terms.clone(),
        })
        .unwrap(),
        funds: vec![],
        salt: partner.name.as_bytes().into(),
    };
    world.attempt_msg(&world.account(&group.name), msg.into())
}

/// Creates both proxies, and returns the upper end first.
pub fn pair(terms: &Terms, upper: &Group, lower: &Group) -> (End, End) {
    let end = |group: &Group, partner: &Group, party: &Party| {
        create_proxy(terms, group, partner).ok();
        End {
            world: group.world().clone(),
            group: group.clone(),
            proxy: group.world().group_at(&partner.name, &party.proxy),
            keys: keys(&group.name)[..usize::from(party.threshold)].to_vec(),
        }
    };
    (
        end(upper, lower, &terms.upper),
        end(lower, upper, &terms.lower),
    )
}

impl End {
    #[track_caller]
    pub fn ask<T: DeserializeOwned>(&self, query: &ProxyQuery) -> T {
        self.world
            .app(|app| app.wrap().query_wasm_smart(&self.proxy.address, query))
            .unwrap()
    }

    pub fn link(&self) -> LinkView {
        self.ask(&ProxyQuery::Link {})
    }

    pub fn position(&self) -> Position {
        self.ask(&ProxyQuery::Position {})
    }

    pub fn sent(&self, number: u64) -> Sent {
        let query = ProxyQuery::Statements {
            start_after: Some(number - 1),
            limit: Some(1),
        };
        self.ask::<Vec<Sent>>(&query).remove(0)
    }

    pub fn newest(&self) -> Sent {
        self.sent(self.position().sent.number)
    }

    pub fn received(&self, hash: HexBinary) -> Option<Received> {
        self.ask(&ProxyQuery::Received { hash })
    }

    pub fn answer_to(&self, subject: Subject) -> Option<Answer> {
        self.ask::<Option<Sent>>(&ProxyQuery::Progress(subject))?
            .answer
    }

    pub fn run(&self, msg: &ProxyMsg) -> Attempt {
        self.world.attempt_raw(
            &self.world.account("anybody"),
            &self.proxy.address,
            msg,
            &[],
        )
    }

    pub fn deliver(&self, signed: &SignedStatement) -> Attempt {
        self.run(&ProxyMsg::Deliver(signed.clone()))
    }

    pub fn sign(&self, statement: &str) -> SignedStatement {
        self.sign_as(statement, self.position().sent.epoch, &self.keys)
    }

    pub fn sign_as(&self, statement: &str, epoch: u64, keys: &[TestKey]) -> SignedStatement {
        let mut signed = SignedStatement {
            statement: statement.into(),
            epoch,
            block_hash: hash("a block"),
            signatures: Vec::new(),
        };
        let text = signed.signed_text(&self.link().link_id, self.proxy.address.as_str());
        signed.signatures = keys.iter().map(|key| key.sign(&text)).collect();
        signed
    }

    /// Returns the statements after the last one that the other end has accepted.
    pub fn waiting_for(&self, other: &Self) -> Vec<Sent> {
        let newest_first = (1..=self.position().sent.number)
            .rev()
            .map(|number| self.sent(number));
        let mut waiting: Vec<_> = newest_first
            .take_while(|sent| other.received(sent.hash()).is_none())
            .collect();
        waiting.reverse();
        waiting
    }

    /// Delivers the waiting statements, and returns their number.
    #[track_caller]
    pub fn push(&self, to: &Self) -> usize {
        let waiting = self.waiting_for(to);
        for sent in &waiting {
            to.deliver(&self.sign(&sent.statement)).ok();
            assert!(!to.position().halted, "{} conflicts", sent.statement);
        }
        waiting.len()
    }

    /// Writes the statement that would come next at the other end, as a dishonest host could.
    pub fn invent(&self, to: &Self, reply_to: Option<HexBinary>, body: impl Serialize) -> String {
        let last = to.position().accepted;
        let statement = Statement {
            number: last.number + 1,
            previous: last.hash,
            time: self.world.now(),
            height: self.world.height().0,
            reply_to,
            body,
        };
        serde_json::to_string(&statement).unwrap()
    }

    /// Delivers an invented statement, and returns its result.
    #[track_caller]
    pub fn forge(&self, to: &Self, reply_to: Option<HexBinary>, body: impl Serialize) -> Answer {
        let statement = self.invent(to, reply_to, body);
        to.deliver(&self.sign(&statement)).ok();
        to.received(hash(&statement)).unwrap().answer.unwrap()
    }

    /// Replaces the chain's state with a backup, as a rollback does.
    pub fn roll_back(&self, backup: &Dump) {
        self.world.restore(backup);
        self.world.advance(Seconds(1));
    }

    pub fn start_epoch(&self) -> Attempt {
        let account = Addr::unchecked(&self.keys[0].address);
        self.world
            .attempt_raw(&account, &self.proxy.address, &ProxyMsg::StartEpoch {}, &[])
    }

    pub fn restore(&self, backup: &Dump) {
        self.roll_back(backup);
        self.start_epoch().ok();
    }
}

#[track_caller]
pub fn sync(one: &End, other: &End) {
    while one.push(other) + other.push(one) > 0 {}
}

pub fn wait(one: &End, other: &End, time: Seconds) {
    one.world.advance(time);
    other.world.advance(time);
}

pub fn message(msg: ExecuteMsg) -> Body {
    Body::Message(Box::new(msg))
}

pub const fn refusal(answer: &Answer) -> Option<Refusal> {
    match answer {
        Answer::Refused { code, .. } => Some(*code),
        _ => None,
    }
}
