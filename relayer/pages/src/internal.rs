//! Private items that the integration tests check directly.

pub use crate::assets::gzipped_sizes;
pub use crate::commons::calendar::slot_in;
pub use crate::groups::health::{count_weights, fewest};
pub use crate::signing::proposing::amendment;
pub use crate::site::renderer::poll_on_blocking_threads;
pub use crate::ui::chart::{StepChart, qr_path, round_up};
pub use crate::ui::components::{Avatar, Bar};
pub use crate::ui::prose::Prose;
