//! Former names of public items, kept so that existing code still compiles.

pub use crate::BlockSubscription as Wake;
pub use crate::BroadcastHook as Announce;
pub use crate::FeeMarket as Market;
pub use crate::GasPriceTooHigh as TooDear;
pub use crate::PendingTx as Ticket;
pub use crate::PollConfig as Pace;
pub use crate::SimulationCheck as Foresight;
pub use crate::TxOutcome as Fate;
pub use crate::from_value_lenient as known;
pub use crate::tx_outcome as fate;
