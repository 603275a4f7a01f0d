//! The unsafe code of the group contract's wasm: a bump allocator, and [`abort`]. This crate is internal, and any release may change it.
//!
//! A chain gives every call fresh memory, so nothing has to be freed. An empty `dealloc` lets the compiler delete most
//! cleanup code. In return, all that a call ever allocates must fit in the chain's limit of 32 MiB.

#![no_std]
#![cfg(all(target_arch = "wasm32", not(target_feature = "atomics")))]

use core::alloc::{GlobalAlloc, Layout};
use core::arch::wasm32::{memory_grow, memory_size, unreachable};
use core::ptr;
use core::sync::atomic::AtomicUsize;
use core::sync::atomic::Ordering::Relaxed;

const PAGE_BYTES: usize = 65_536;

/// The address after the last allocation, or 0 before the first. Without the `atomics` feature there is only one thread.
static NEXT: AtomicUsize = AtomicUsize::new(0);
/// The size of the memory in bytes, or 0 before the first allocation.
static END: AtomicUsize = AtomicUsize::new(0);

/// Hands out each byte of memory once, starting after the stack and the static data.
pub struct BumpAllocator;

/// Makes `size` bytes from `start` the last allocation. Returns `None` if the memory can't grow that far.
fn reserve(start: usize, size: usize) -> Option<*mut u8> {
    let next = start.checked_add(size)?;
    if next > END.load(Relaxed) {
        let pages = next.div_ceil(PAGE_BYTES);
        let end = pages.checked_mul(PAGE_BYTES)?;
        if memory_grow::<0>(pages.saturating_sub(memory_size::<0>())) == usize::MAX {
            return None;
        }
        END.store(end, Relaxed);
    }
    NEXT.store(next, Relaxed);
    Some(ptr::with_exposed_provenance_mut(start))
}

fn allocate(size: usize, align: usize) -> Option<*mut u8> {
    let next = match NEXT.load(Relaxed) {
        0 => memory_size::<0>().checked_mul(PAGE_BYTES)?,
        next => next,
    };
    // An alignment is a power of two.
    let mask = align.wrapping_sub(1);
    reserve(next.checked_add(mask)? & !mask, size)
}

// SAFETY: every block is aligned, lies inside the memory, and starts at or after the end of all earlier blocks.
unsafe impl GlobalAlloc for BumpAllocator {
    #[inline(never)]
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        allocate(layout.size(), layout.align()).unwrap_or_default()
    }

    #[inline(always)]
    unsafe fn dealloc(&self, _block: *mut u8, _layout: Layout) {}

    #[inline(never)]
    unsafe fn realloc(&self, block: *mut u8, layout: Layout, new_size: usize) -> *mut u8 {
        if block.addr().wrapping_add(layout.size()) == NEXT.load(Relaxed) {
            return reserve(block.addr(), new_size).unwrap_or_default();
        }
        if new_size <= layout.size() {
            return block;
        }
        let Some(larger) = allocate(new_size, layout.align()) else {
            return ptr::null_mut();
        };
        // SAFETY: the caller's block has `layout.size()` bytes, and the new one is larger and starts after it.
        unsafe { ptr::copy_nonoverlapping(block, larger, layout.size()) };
        larger
    }
}

/// How CosmWasm's virtual machine takes bytes from a contract's memory.
#[repr(C)]
struct Region {
    offset: *const u8,
    capacity: usize,
    length: usize,
}

#[link(wasm_import_module = "env")]
unsafe extern "C" {
    #[link_name = "abort"]
    fn abort_call(message: *const Region);
}

/// Ends the call, and has the chain report `message` as its error.
pub fn abort(message: &str) -> ! {
    let region = Region {
        offset: message.as_ptr(),
        capacity: message.len(),
        length: message.len(),
    };
    // SAFETY: the virtual machine only reads the region and its bytes, which both outlive the call.
    unsafe { abort_call(&raw const region) };
    unreachable()
}
