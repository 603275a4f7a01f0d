//! The contract's limits, each with the attack or cost that it prevents. They are maximums unless stated otherwise.

/// Bytes in a group's or seat's name. Each ballot reads the name along with the seat.
pub const MAX_NAME: usize = 100;
/// Bytes in a proposal's title. The title is in the record that each ballot reads, and in every signed ballot.
pub const MAX_TITLE: usize = 200;
/// Bytes in a proposal's text. Storage costs 30 gas per byte, and opening a proposal must fit in a block.
pub const MAX_TEXT: usize = 65_536;
/// Bytes in a link to text that is stored off chain.
pub const MAX_URI: usize = 500;
/// Bytes in a ballot's reason, which is the largest part of the ballot's record.
pub const MAX_REASON: usize = 1_000;
/// Actions in a proposal. They all run in one transaction.
pub const MAX_ACTIONS: usize = 20;
/// Total bytes of a proposal's actions, which are stored when it opens.
pub const MAX_ACTION_BYTES: usize = 65_536;
/// Named changes in one action. Merging can copy the charter once for each.
pub const MAX_CHANGES: usize = 100;
/// Coins in one amount. Each denomination is summed when the proposal opens.
pub const MAX_COINS: usize = 10;
/// Wallets per seat. They are all validated when the seat is admitted.
pub const MAX_WALLETS: usize = 10;
/// Seats in one founding message, which must fit in a block.
pub const MAX_SEATS_A_MESSAGE: usize = 200;
/// Weight of one seat. Any electorate's total, counted in millionths, then fits its integer type with room to spare.
pub const MAX_WEIGHT: u64 = 1_000_000_000_000;
/// Procedures in a charter. The list is searched for each action when a proposal opens.
pub const MAX_PROCEDURES: usize = 20;
/// Stages in a procedure, including the vote.
pub const MAX_STAGES: usize = 5;
/// Accounts that relayers operate for the group.
pub const MAX_GROUP_ACCOUNTS: usize = 10;
/// Code checksums that a charter trusts for linked groups.
pub const MAX_TRUSTED_CODE: usize = 20;
/// Parent groups per group. A charter amendment is checked against every agreed lead time.
pub const MAX_UPLINKS: usize = 50;
/// Oversight groups per group. A charter amendment or upgrade goes through each of them in turn.
pub const MAX_HOUSES: usize = 5;
/// Groups that one oversight group reviews. A charter amendment is checked against every agreed response time.
pub const MAX_REVIEWED: usize = 50;
/// Open notices from one reviewed group, so that it can't bury a decision among many others. Ratifications don't count,
/// because a buried one simply fails.
pub const MAX_OPEN_NOTICES: usize = 5;
/// The latest vetoes that a reviewed group and its oversight group each remember. They are searched for each notice.
pub const MAX_BARRED: usize = 20;
/// Bytes in a concern or its answer, which are stored in a record.
pub const MAX_CONCERN: usize = 2_000;
/// Open concerns about one decision. Each core seat can raise one, and the total must stay small enough to read.
pub const MAX_CONCERNS: u32 = 100;
/// Member groups per group. A fan-out may have to ask all of them.
pub const MAX_GROUP_SEATS: u32 = 200;
/// Seats asked by one `fan_out` message. Each needs a call to another contract.
pub const MAX_ASKED_A_CALL: usize = 30;
/// Ballots or orders in one batch. Each needs a signature check.
pub const MAX_BATCH: usize = 100;
/// Versions of a proposal, so that it can't be amended forever.
pub const MAX_VERSIONS: u32 = 3;
/// Representatives per group.
pub const MAX_REPRESENTATIVES: usize = 50;
/// Parties to a proposal. They are in the record that each ballot reads.
pub const MAX_PARTIES: usize = 20;
/// Requirements that a cell state answers. The answers are stored with each version.
pub const MAX_ANSWERS: usize = 100;
/// Documents in the admission conditions. Each needs a query to the applicant.
pub const MAX_CONDITIONS: usize = 20;
/// Bytes in the note of the admission conditions, which is stored in the charter.
pub const MAX_NOTE: usize = 1_000;
/// Denominations in one `wind_up` message. Each needs a balance query.
pub const MAX_DENOMS: usize = 30;
/// Roles in a charter. The list is searched when a seat ends, and read with the charter when a proposal opens.
pub const MAX_ROLES: usize = 20;
/// Seconds in a role's term, which is six years. Members must get to choose again.
pub const MAX_TERM_SECONDS: u64 = 6 * MAX_PERIOD_SECONDS;
/// Seconds that a member has to start a turn in a rotating role. The turn then moves on, so an absent member blocks nothing.
pub const TURN_SECONDS: u64 = 14 * 24 * 60 * 60;
/// Seconds after a term for which a holder without a successor still counts as chosen by the members. A board therefore can't
/// keep its powers by preventing elections.
pub const HOLDOVER_SECONDS: u64 = 180 * 24 * 60 * 60;
/// Places in a role. The holders are stored in one record, and can form a proposal's electorate.
pub const MAX_PLACES: u32 = 20;
/// Bytes in a role's duties, which are read with the charter when a proposal opens.
pub const MAX_DUTIES: usize = 500;
/// Bytes in a role's commitment, which describes the time that the role takes.
pub const MAX_COMMITMENT: usize = 100;
/// Open nominations per role. As many stopped ones, which bar their nominees for a while, share the same record.
pub const MAX_NOMINATIONS: usize = 30;
/// Seats that one `rotate` message examines, at one storage read each. The next message continues from there.
pub const MAX_TURNS_A_CALL: u32 = 100;
/// Seats that one delegate can represent. The delegate's vote reads each of them and writes a ballot for it.
pub const MAX_DELEGATORS: usize = 50;
/// Delegators kept per delegate, including former ones whose proposals may still be open. Each vote reads them all.
pub const MAX_REMEMBERED_DELEGATORS: usize = 100;
/// Levels that a joint proposal is passed down. This bounds mirrors of mirrors, however the groups are linked.
pub const MAX_DEPTH: u8 = 8;
/// Seats whose weights are recalculated when the weighting changes. The loop must fit in a block.
pub const MAX_REWEIGHED_SEATS: u32 = 500;
/// Seconds in a procedure's stages together, and in the relay buffer, each notice period and the execution window.
pub const MAX_PERIOD_SECONDS: u64 = 366 * 24 * 60 * 60;
/// Blocks that a review window can wait for in addition to its time: ten weeks at six seconds per block, or twelve days
/// at one second. Without a limit, a decision could wait forever, and the oversight group could never be removed.
pub const MAX_HEIGHT_DELTA: u64 = 1_000_000;
/// Seconds until a sunset, which is 100 years. A later end date would be meaningless.
pub const MAX_SUNSET_SECONDS: u64 = 100 * MAX_PERIOD_SECONDS;
/// Action kinds that one procedure lists. The list is searched for each action when a proposal opens.
pub const MAX_KINDS: usize = 20;
/// Bytes in a denomination that a charter names. This is the longest that the chain allows.
pub const MAX_DENOM: usize = 128;
/// Denominations in one seat's stake. They all become claims when the member leaves.
pub const MAX_STAKED_DENOMS: usize = 10;
/// Others can add a denomination that the group doesn't use to a seat's stake only while it has fewer than this many.
/// The remaining slots are reserved for the seat itself.
pub const MAX_DENOMS_BY_OTHERS: usize = 5;
/// Seconds that a funding cycle runs. Pledged coins can't be withdrawn until it ends.
pub const MAX_CYCLE_SECONDS: u64 = MAX_PERIOD_SECONDS;
/// Seconds that a group waits to be founded, sealed or joined by its voters, which is as long as a decision to join it
/// can take. Anybody can then wind it up, because nobody could move its money otherwise.
pub const MAX_WAIT_SECONDS: u64 = MAX_PERIOD_SECONDS;
/// Contributions that one `wind_up` returns. Each is a transfer, and anybody can give, so a group can have any number.
pub const MAX_RETURNED_CONTRIBUTIONS: u32 = 30;
/// The page size of a query that sets no `limit`.
pub const DEFAULT_PAGE: u32 = 30;
/// The largest page size of a query.
pub const MAX_PAGE: u32 = 100;
/// Queries in one `batch`.
pub const MAX_BATCHED_QUERIES: usize = 50;
/// Gas for a message to another group whose failure must not affect the sender. It is twice the cost of a whole
/// transaction that asks the largest group, and low enough that 30 calls that each use all of it fit in a block.
pub const NEIGHBOUR_GAS: u64 = 1_000_000;
/// Bytes in another contract's response. No group sends more, and reading more would cost the caller gas.
pub const MAX_ANSWER: usize = 1_000;
/// Bytes that are kept of another contract's error message.
pub const MAX_FAILURE: usize = 300;
/// The minimum notice for a recovery or a new recovery plan, in seconds. The member needs time to see it and object.
pub const MIN_RECOVERY_NOTICE_SECONDS: u64 = 7 * 24 * 60 * 60;
/// The minimum notice in seconds if all other members recover a seat without a decision. A long absence must not cost a
/// member their stake.
pub const ALL_OTHERS_NOTICE_SECONDS: u64 = 90 * 24 * 60 * 60;
/// Seconds that a wallet's invitation or a recovery approval lasts, so that a forgotten one can't be used later.
pub const OFFER_SECONDS: u64 = 7 * 24 * 60 * 60;
/// Guardians per member, and other core seats that can recover a seat together. Their approvals share one record.
pub const MAX_GUARDIANS: usize = 10;
/// Invitations in one batch. The contract's cost doesn't depend on it, but a relayer holds a batch's tree in memory.
pub const MAX_INVITATIONS: u32 = 10_000;
/// Seconds that an approved batch of invitations lasts, so that unused places can't be filled much later.
pub const BATCH_SECONDS: u64 = 90 * 24 * 60 * 60;
/// Entries in the books that are waiting to be confirmed. They share one record.
pub const MAX_PENDING_ENTRIES: usize = 20;
/// One partner's approved shares that a joint group hasn't confirmed. All partners' shares are in one record.
pub const MAX_DUE_SHARES: usize = 3;
/// The most unfinished proposals to pay from a joint group's books.
pub const MAX_UNFINISHED_PAYMENTS: usize = 100;
/// Partners with which a joint venture can be formed or closed, because all their links may end in one transaction.
pub const MAX_PARTNERS_AT_ONCE: u64 = 20;
/// The fewest voters, and the fewest ballots, with which a secret ballot is held or counted.
pub const MIN_SECRET_BALLOTS: u32 = 5;
/// The most tellers that can share a key.
pub const MAX_TELLERS: usize = 9;
/// The most candidates in one election.
pub const MAX_CANDIDATES: usize = 40;
/// The most bytes in a candidate's statement.
pub const MAX_STATEMENT: usize = 1_000;
/// The most voters in an election by single transferable vote, whose count reads every ballot in one call.
pub const MAX_STV_VOTERS: u32 = 2_000;
/// Seconds in which any member can contest a stake in the books, so that two members can't invent one.
pub const STAKE_NOTICE_SECONDS: u64 = 7 * 24 * 60 * 60;

/// The least time that a group keeps for relaying its vote, when it gives its members longer than its own rules do.
pub const RELAY_TIME: folkmoot_rules::Seconds = folkmoot_rules::Seconds::days(4);
