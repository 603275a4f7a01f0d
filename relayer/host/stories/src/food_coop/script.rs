//! The people and proposals of Riverside Food Co-op and its neighbours.

use folkmoot_rules::Outcome;

pub(super) const RIVERSIDE: &str = "Riverside Food Co-op";
pub(super) const FARM: &str = "Hillside Farm Co-op";
pub(super) const BAKERY: &str = "Millstone Bakery";
pub(super) const FITTERS: &str = "Northside Refrigeration";
pub(super) const NETWORK: &str = "Valley Co-op Network";
pub(super) const PURPOSE: &str = "Good food at fair prices, owned by the people who eat it.";

pub(super) const LUIS: usize = 0;
pub(super) const PRIYA: usize = 1;
pub(super) const TOM: usize = 2;
const GRACE: usize = 3;
const SAM: usize = 4;
const NOOR: usize = 5;
/// The place of the member who keeps the books, in each co-op.
pub(crate) const TREASURER: usize = TOM;
/// Each co-op's first members have chain accounts, so they can propose and keep the books.
pub(super) const WITH_ACCOUNTS: usize = 3;
/// The last members of Riverside, whose keys are given to visitors in turn.
pub(super) const GUESTS: usize = 6;

#[rustfmt::skip]
pub(super) const MEMBERS: [&str; 24] = [
    "Luis Ortega", "Priya Nair", "Tom Becker", "Grace Lin", "Sam Reyes", "Noor Haddad",
    "Ana Silva", "Ben Cho", "Dana Fox", "Eli Ward", "Fatima Diallo", "Henrik Olsen",
    "Inés Moreno", "Jamal Carter", "Keiko Tanaka", "Liam O'Connell", "Marta Kowalska", "Ravi Menon",
    "Maya Okafor", "Jonas Weber", "Amara Mensah", "Sofia Rossi", "Daniel Kim", "Leila Farouk",
];
#[rustfmt::skip]
pub(super) const FARMERS: [&str; 8] = [
    "Ruth Adler", "Mateo Vargas", "Ingrid Berg", "Kofi Boateng",
    "Clara Dubois", "Owen Price", "Yasmin Aziz", "Pavel Novak",
];
#[rustfmt::skip]
pub(super) const BAKERS: [&str; 5] = ["Chloé Martin", "Arjun Shah", "Rosa Jiménez", "Finn Gallagher", "Mei Wong"];

/// One character for each member, in order: `y` for yes, `n` for no, `a` to abstain and `-` for no vote. Spaces are
/// ignored.
pub(super) type Votes = &'static str;
/// Comments, each with its author's place in [`MEMBERS`].
pub(super) type Discussion = &'static [(usize, &'static str)];

#[derive(Clone, Copy)]
pub(super) enum Payee {
    Member(usize),
    Farm,
    Fitters,
}

pub(super) struct Motion {
    pub(super) title: &'static str,
    pub(super) text: &'static str,
    /// The amount is in euros.
    pub(super) payment: Option<(Payee, u64)>,
    pub(super) discussion: Discussion,
}

/// A proposal that Riverside decides alone.
pub(super) struct OwnMotion {
    pub(super) motion: Motion,
    pub(super) proposer: usize,
    pub(super) votes: Votes,
    /// The outcome once voting has closed.
    pub(super) outcome: Outcome,
}

/// One decision a week, oldest first, each with that week's income.
pub(super) const HISTORY: [(OwnMotion, u64); 5] = [
    (
        OwnMotion {
            motion: Motion {
                title: "Repay Priya for the harvest fair stall",
                text: "I paid for the pitch and the gazebo hire. We signed up nine new customers that day.",
                payment: Some((Payee::Member(PRIYA), 180)),
                discussion: &[],
            },
            proposer: PRIYA,
            votes: "ayyyyy y-yy-y y--y-y y-y-y-",
            outcome: Outcome::Passed,
        },
        1_150,
    ),
    (
        OwnMotion {
            motion: Motion {
                title: "Switch our coffee supplier",
                text: "Kiln Street Roasters would deliver every week in returnable tubs, for the same price.",
                payment: None,
                discussion: &[(SAM, "Could we taste it first? I'd rather not vote blind.")],
            },
            proposer: TOM,
            votes: "--yy-- ---n-- -y---- ------",
            outcome: Outcome::NoQuorum,
        },
        920,
    ),
    (
        OwnMotion {
            motion: Motion {
                title: "Raise yearly dues to €60",
                text: "Dues have been €40 for six years, and our rent has gone up by a fifth since then.",
                payment: None,
                discussion: &[
                    (
                        NOOR,
                        "That is a big jump for families on low incomes. I'd support a sliding scale.",
                    ),
                    (
                        TOM,
                        "Fair point. If this fails, I'll bring a sliding scale to the next meeting.",
                    ),
                ],
            },
            proposer: TOM,
            votes: "yny-nn nyna-n ynn-yn an-yn-",
            outcome: Outcome::Rejected,
        },
        1_340,
    ),
    (
        OwnMotion {
            motion: Motion {
                title: "Build shelves for the refill corner",
                text: "Tom has offered to build them from reclaimed oak. This pays for the timber and twelve dispensers.",
                payment: Some((Payee::Member(TOM), 640)),
                discussion: &[],
            },
            proposer: LUIS,
            votes: "yyayny yy-yyn -yyy-y yy--y-",
            outcome: Outcome::Passed,
        },
        1_080,
    ),
    (
        OwnMotion {
            motion: Motion {
                title: "Open on Sunday mornings",
                text: "A three-month trial, from 9 am to 1 pm. Eight members have signed up for the rota.",
                payment: None,
                discussion: &[(GRACE, "Sunday is the only day I can shop. Yes, please!")],
            },
            proposer: PRIYA,
            votes: "yynyyn ynyya- yny-yy y-ny-y",
            outcome: Outcome::Passed,
        },
        1_230,
    ),
];

/// The payment that is open when visitors arrive. No guest has voted on it.
pub(super) const COOLER: OwnMotion = OwnMotion {
    motion: Motion {
        title: "Replace the walk-in cooler",
        text: "The cooler has failed twice this year, and we threw away about €900 of stock. We have three quotes. \
               Northside Refrigeration is the cheapest, and can install it on a Monday, when we are closed.",
        payment: Some((Payee::Fitters, 3_200)),
        discussion: &[
            (PRIYA, "Does the quote include taking the old one away?"),
            (
                LUIS,
                "Yes, and they recycle the refrigerant. There is a five-year warranty too.",
            ),
            (
                TOM,
                "I would rather repair it once more and wait for the energy grant.",
            ),
            (
                GRACE,
                "I was on shift the last time it failed. I don't want to bin that much cheese again.",
            ),
        ],
    },
    proposer: LUIS,
    votes: "yynyya y-nyy- yny-yy ------",
    outcome: Outcome::Passed,
};

/// The farm agrees, by the three quarters that its rules ask for.
pub(super) const FARM_VOTES: Votes = "ynyyyyy-";
pub(super) const BAKERY_VOTES: Votes = "yynnn";
/// Riverside needs 13 of its 24 members to vote yes, and has 12. The guests are not included.
pub(super) const RIVERSIDE_VOTES: Votes = "yynyny ynyyny yynyny";

/// The network's proposals, one for each visitor.
pub(super) const JOINT: [Motion; GUESTS] = [
    Motion {
        title: "Buy a shared electric van",
        text: "Our three co-ops each hire a van twice a week. One second-hand electric van would pay for itself in \
               14 months. Hillside Farm would buy it, and charge it from the solar panels on its barn.",
        payment: Some((Payee::Farm, 9_500)),
        discussion: &[
            (
                LUIS,
                "We spent €2,700 on van hire last year. This is an easy yes for me.",
            ),
            (
                SAM,
                "The bakery needs it at 5 am and so do we. Who gets it on Saturdays?",
            ),
            (
                PRIYA,
                "The farm has drafted a rota. One early round can cover both shops.",
            ),
        ],
    },
    Motion {
        title: "Build a shared cold store",
        text: "A cold store at the farm would keep apples and roots until spring, so both shops could sell local \
               produce all winter.",
        payment: Some((Payee::Fitters, 7_800)),
        discussion: &[
            (GRACE, "No more imported apples in March. I'm in."),
            (TOM, "Has anyone worked out the electricity bill?"),
        ],
    },
    Motion {
        title: "Plant a field of heritage wheat",
        text: "The farm would grow it, the bakery would mill it, and Riverside would sell the flour and the bread.",
        payment: Some((Payee::Farm, 2_400)),
        discussion: &[(
            NOOR,
            "Bread from ten miles away would be a lovely thing to sell.",
        )],
    },
    Motion {
        title: "Start a weekly veg box",
        text: "This pays for 200 reusable crates and a packing table. Customers would collect from either shop.",
        payment: Some((Payee::Farm, 1_900)),
        discussion: &[(SAM, "Where would we stack 80 crates on a Friday?")],
    },
    Motion {
        title: "Hold a summer food festival",
        text: "One Saturday at the farm, with stalls, tours and a bread oven. This pays for a marquee and insurance.",
        payment: Some((Payee::Farm, 3_100)),
        discussion: &[(
            PRIYA,
            "The harvest fair brought us nine new customers. This could bring fifty.",
        )],
    },
    Motion {
        title: "Compost our food waste together",
        text: "The farm would build three compost bays, and collect from both shops after each delivery.",
        payment: Some((Payee::Farm, 1_450)),
        discussion: &[(LUIS, "It would halve what we pay for waste collection.")],
    },
];

pub(super) const TEAM: &str = "Garden Team";
pub(super) const FUNDERS: &str = "Garden Funders";
/// Shorter than a co-op's vote on a joint decision, so that skipping one review leaves that vote open.
pub(super) const REVIEW_DAYS: u32 = 2;
#[rustfmt::skip]
pub(super) const GARDENERS: [&str; 5] = ["Gia Romano", "Hal Berg", "Imani Cole", "Jun Park", "Lena Fox"];
pub(super) const GARDENER_VOTES: Votes = "yy-yy";
/// The guests are funders too.
#[rustfmt::skip]
pub(super) const OTHER_FUNDERS: [&str; 5] = ["Val Tanaka", "Omar Said", "Petra Lang", "Rui Costa", "Tess Arden"];
/// A veto needs 6 of the 11 funders.
pub(super) const FUNDER_VOTES: Votes = "yyyyy";

pub(super) struct Purchase {
    pub(super) title: &'static str,
    pub(super) text: &'static str,
    pub(super) supplier: &'static str,
    pub(super) euros: u64,
}

/// The team's payments, which visitors review in turn.
pub(super) const PURCHASES: [Purchase; 3] = [
    Purchase {
        title: "Build raised beds",
        text: "Twelve beds, so that members who use wheelchairs can garden too. A second quote was €3,100.",
        supplier: "Timber Yard",
        euros: 2_500,
    },
    Purchase {
        title: "Buy a ride-on mower",
        text: "The paths take a whole Saturday with the hand mower. Nobody has asked yet where we would keep it.",
        supplier: "Valley Machinery",
        euros: 3_400,
    },
    Purchase {
        title: "Put up a polytunnel",
        text: "It would give us salad leaves from March to November, and room to raise our own seedlings.",
        supplier: "Greenway Supplies",
        euros: 1_200,
    },
];
