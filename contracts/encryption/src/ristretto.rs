//! Lets `elastic-elgamal` compute in ristretto255. All arithmetic is `curve25519-dalek`'s.
//!
//! The library's own binding always links 38 kB of precomputed tables, a fifth of the voting booth's download. With this
//! one, they depend on the `precomputed-tables` feature. The results are the same.

use curve25519_dalek::constants::RISTRETTO_BASEPOINT_POINT;
use curve25519_dalek::ristretto::CompressedRistretto;
use curve25519_dalek::traits::{Identity, MultiscalarMul, VartimeMultiscalarMul};
use curve25519_dalek::{RistrettoPoint, Scalar};
use elastic_elgamal::group::{ElementOps, Group, RandomBytesProvider, ScalarOps};
use rand_chacha::rand_core::{CryptoRng, RngCore};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Ristretto;

/// Reduces 512 random bits, which leaves no measurable bias.
fn uniform_scalar(fill: impl FnOnce(&mut [u8])) -> Scalar {
    let mut wide = [0; 64];
    fill(&mut wide);
    Scalar::from_bytes_mod_order_wide(&wide)
}

impl ScalarOps for Ristretto {
    type Scalar = Scalar;

    const SCALAR_SIZE: usize = 32;

    fn generate_scalar<R: CryptoRng + RngCore>(rng: &mut R) -> Scalar {
        uniform_scalar(|bytes| rng.fill_bytes(bytes))
    }

    fn scalar_from_random_bytes(transcript: RandomBytesProvider<'_>) -> Scalar {
        uniform_scalar(|bytes| transcript.fill_bytes(bytes))
    }

    fn invert_scalar(scalar: Scalar) -> Scalar {
        scalar.invert()
    }

    fn invert_scalars(scalars: &mut [Scalar]) {
        Scalar::batch_invert(scalars);
    }

    fn serialize_scalar(scalar: &Scalar, bytes: &mut [u8]) {
        bytes.copy_from_slice(scalar.as_bytes());
    }

    fn deserialize_scalar(bytes: &[u8]) -> Option<Scalar> {
        Scalar::from_canonical_bytes(bytes.try_into().ok()?).into()
    }
}

impl ElementOps for Ristretto {
    type Element = RistrettoPoint;

    const ELEMENT_SIZE: usize = 32;

    fn identity() -> RistrettoPoint {
        RistrettoPoint::identity()
    }

    fn is_identity(point: &RistrettoPoint) -> bool {
        *point == Self::identity()
    }

    fn generator() -> RistrettoPoint {
        RISTRETTO_BASEPOINT_POINT
    }

    fn serialize_element(point: &RistrettoPoint, bytes: &mut [u8]) {
        bytes.copy_from_slice(point.compress().as_bytes());
    }

    fn deserialize_element(bytes: &[u8]) -> Option<RistrettoPoint> {
        CompressedRistretto(bytes.try_into().ok()?).decompress()
    }
}

impl Group for Ristretto {
    fn mul_generator(scalar: &Scalar) -> RistrettoPoint {
        RistrettoPoint::mul_base(scalar)
    }

    fn vartime_mul_generator(scalar: &Scalar) -> RistrettoPoint {
        Self::vartime_double_mul_generator(&Scalar::ZERO, Self::identity(), scalar)
    }

    fn vartime_double_mul_generator(
        of_point: &Scalar,
        point: RistrettoPoint,
        of_generator: &Scalar,
    ) -> RistrettoPoint {
        RistrettoPoint::vartime_double_scalar_mul_basepoint(of_point, &point, of_generator)
    }

    fn multi_mul<'a, S, P>(scalars: S, points: P) -> RistrettoPoint
    where
        S: IntoIterator<Item = &'a Scalar>,
        P: IntoIterator<Item = RistrettoPoint>,
    {
        RistrettoPoint::multiscalar_mul(scalars, points)
    }

    fn vartime_multi_mul<'a, S, P>(scalars: S, points: P) -> RistrettoPoint
    where
        S: IntoIterator<Item = &'a Scalar>,
        P: IntoIterator<Item = RistrettoPoint>,
    {
        RistrettoPoint::vartime_multiscalar_mul(scalars, points)
    }
}
