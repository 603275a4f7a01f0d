//! The booth's exports for JavaScript. `scripts/embed-booth` builds them, and `booth.js` calls them.
//!
//! The caller writes a JSON call at the address that `booth_buffer` returns, runs `booth_voter` or `booth_teller`, and
//! reads the JSON reply from the same buffer. Rust owns the buffer throughout, so no pointer is dereferenced here.

mod calls;

pub use calls::{answer_teller, answer_voter};

#[cfg(target_arch = "wasm32")]
#[expect(
    unsafe_code,
    reason = "an export needs `no_mangle`, and no other symbol has these names"
)]
mod exports {
    use std::cell::RefCell;

    thread_local! {
        static BUFFER: RefCell<Vec<u8>> = const { RefCell::new(Vec::new()) };
    }

    /// Resizes the buffer, keeping its content, and returns its address.
    #[unsafe(no_mangle)]
    extern "C" fn booth_buffer(length: usize) -> *mut u8 {
        BUFFER.with_borrow_mut(|buffer| {
            buffer.resize(length, 0);
            buffer.as_mut_ptr()
        })
    }

    #[unsafe(no_mangle)]
    extern "C" fn booth_voter() -> usize {
        exchange(super::answer_voter)
    }

    #[unsafe(no_mangle)]
    extern "C" fn booth_teller() -> usize {
        exchange(super::answer_teller)
    }

    /// Replaces the call in the buffer with its reply, and returns the reply's length.
    fn exchange(answer: impl Fn(&[u8]) -> Vec<u8>) -> usize {
        BUFFER.with_borrow_mut(|buffer| {
            *buffer = answer(buffer);
            buffer.len()
        })
    }
}
