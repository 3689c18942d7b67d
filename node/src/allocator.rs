//! The global allocator: jemalloc, which gives the memory of a rush back to the system. glibc's allocator keeps it, and
//! so does mimalloc, because a few lasting records remain in each of its larger pages.
#![expect(unsafe_code, reason = "jemalloc finds its options by the name of a symbol")]

use tikv_jemallocator::Jemalloc;

#[global_allocator]
static ALLOCATOR: Jemalloc = Jemalloc;

// Huge pages would round every part of the heap up to 2 MiB. `cache_oblivious` would add a page to each of the state's
// chunks, which have four. A single arena lets every thread use what another has freed, and most allocations still take
// no lock, because each thread has a cache.
//
// SAFETY: jemalloc defines this symbol weakly, as a pointer to a C string that it only reads.
#[unsafe(export_name = "_rjem_malloc_conf")]
static OPTIONS: Option<&u8> =
    c"thp:never,cache_oblivious:false,narenas:1,dirty_decay_ms:1000".to_bytes_with_nul().first();
