//! Measures finding customers as staff type: every beginning of a name, an e-mail address and a phone number. For
//! comparison, it also reads all customers, as the search for orders does.
//!
//! Run `cargo run --release -p search --example customers -- 500000`.

#![expect(clippy::unwrap_used, clippy::indexing_slicing, clippy::print_stdout, reason = "a command that shows figures")]
#![expect(clippy::disallowed_methods, reason = "it measures time")]

#[path = "../tests/search/world.rs"]
#[expect(dead_code, reason = "the tests use the rest of this module")]
mod world;

use std::time::Instant;

use booking::Command;
use booking::command::CreateCustomer;
use booking::customers::CustomerDetails;
use search::customers::CustomerIndex;
use search::names::NameQuery;
use world::{A, World};

const SYLLABLES: [&str; 20] = [
    "ma", "mül", "sch", "son", "ber", "ga", "ret", "hol", "way", "an", "li", "ka", "ya", "ste", "in", "o", "de", "ton",
    "er", "vi",
];

fn details(n: usize) -> CustomerDetails {
    let mixed = n.wrapping_mul(2_654_435_761) >> 7;
    let word = |from: u32, to: u32| (from..to).map(|at| SYLLABLES[mixed / 20_usize.pow(at) % 20]).collect::<String>();
    let (first, last) = (word(0, 2), word(2, 6));
    CustomerDetails {
        name: format!("{first} {last}").into(),
        emails: [format!("{first}.{last}{n}@example.org").replace('ü', "ue").into()].into(),
        phone: format!("07{:09}", mixed % 1_000_000_000).into(),
        ..CustomerDetails::default()
    }
}

fn main() {
    let (count, world) = (std::env::args().nth(1).map_or(500_000, |text| text.parse().unwrap()), World::new());
    for n in 0..count {
        world.apply(Command::CreateCustomer(CreateCustomer { organization: A, details: details(n) }.into()));
    }
    let (state, mut index, began) = (world.state(), CustomerIndex::default(), Instant::now());
    index.catch_up(&state, A);
    println!("{count} customers indexed in {:.1?}", began.elapsed());
    for (nth, kind) in ["name", "e-mail", "phone"].into_iter().enumerate() {
        let mut times = Vec::new();
        for wanted in (0..count).step_by(count.div_ceil(40)).map(details) {
            let text = [&wanted.name, &wanted.emails[0], &wanted.phone][nth];
            for (at, letter) in text.char_indices() {
                let began = Instant::now();
                let copy = world.state();
                std::hint::black_box(
                    index.find(&text[..at + letter.len_utf8()]).filter_map(|id| copy.customer(id)).take(20).count(),
                );
                times.push(began.elapsed());
            }
            assert!(index.find(text).any(|id| state.customer(id).unwrap().details == wanted));
        }
        times.sort_unstable();
        println!("{kind}: median {:.1?}, p99 {:.1?}", times[times.len() / 2], times[times.len() * 99 / 100]);
    }
    let (query, began) = (NameQuery::new(&details(0).name), Instant::now());
    let found = state.customers_before(A, None).filter(|customer| query.matches(&customer.details.name)).count();
    println!("one name without the index: {found} found in {:.1?}", began.elapsed());
}
