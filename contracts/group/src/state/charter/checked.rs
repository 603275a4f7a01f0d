//! The validated charter type and its storage encoding.

use cosmwasm_std::Api;

use crate::charter::{AgreedFigures, CharterError, CharterSpec, Procedure, Round};
use crate::error::ContractError;

/// A charter that has passed validation. The only ways to get one are to validate a spec or to load a stored version.
#[derive(Clone, Debug)]
pub struct Charter(Box<CharterSpec>);

impl Charter {
    /// Validates a charter, both on its own and against the periods agreed with linked groups.
    ///
    /// # Errors
    /// See [`CharterSpec::check`].
    pub(crate) fn validate(
        spec: CharterSpec,
        api: &dyn Api,
        agreed: &AgreedFigures,
    ) -> Result<Self, CharterError> {
        spec.check(api, agreed, None)?;
        Ok(Self(Box::new(spec)))
    }

    /// Borrows the validated rules.
    pub(crate) const fn spec(&self) -> &CharterSpec {
        &self.0
    }

    /// Returns the spec as it was submitted.
    pub(crate) fn into_spec(self) -> CharterSpec {
        *self.0
    }

    /// Returns the procedure at an index, with its deciding round.
    ///
    /// # Errors
    /// The index is out of range.
    pub(crate) fn procedure(&self, index: u32) -> Result<(&Procedure, &Round), CharterError> {
        let index = usize::try_from(index).ok();
        procedure_with_round(index.and_then(|index| self.0.procedures.get(index)))
    }

    /// Returns the procedure at an index, merged with any others of a combined decision, and its deciding round.
    ///
    /// # Errors
    /// The index is out of range, or one vote can't satisfy all the procedures.
    pub(crate) fn combined_procedure(
        &self,
        index: u32,
        others: &[u32],
    ) -> Result<(Procedure, Round), ContractError> {
        let procedure = self.0.combine(self.procedure(index)?.0, others)?;
        let round = procedure_with_round(Some(&procedure))?.1.clone();
        Ok((procedure, round))
    }

    /// Returns the last procedure, with its deciding round. This procedure covers every action, and no office decides
    /// it. A proposal between parties uses its period, so that group seats keep their lead times.
    ///
    /// # Errors
    /// Never fails, because a valid charter has at least one procedure.
    pub(crate) fn last_procedure(&self) -> Result<(&Procedure, &Round), CharterError> {
        procedure_with_round(self.0.procedures.last())
    }
}

fn procedure_with_round(
    candidate: Option<&Procedure>,
) -> Result<(&Procedure, &Round), CharterError> {
    candidate
        .and_then(|procedure| Some((procedure, procedure.round()?)))
        .ok_or(CharterError::NoProcedure)
}

/// Encodes and decodes the charter inside a stored version, without validating it again.
pub(crate) mod stored {
    use folkmoot_wire::{Decode as _, Encode as _, Sink, Source};

    use super::{Charter, CharterSpec};

    pub(crate) fn encode(charter: &Charter, sink: &mut Sink) {
        charter.0.encode(sink);
    }

    pub(crate) fn decode(source: &mut Source<'_>) -> Charter {
        Charter(Box::new(CharterSpec::decode(source)))
    }
}
