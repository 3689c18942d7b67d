//! The index of customers follows the state.

use booking::Command;
use booking::command::{ChangeCustomer, CreateCustomer, CustomerChange};
use booking::customers::CustomerDetails;
use search::customers::CustomerIndex;

use crate::world::{A, World};

#[test]
fn customers_have_only_their_newest_name_in_whatever_order_they_change() {
    let (world, mut index) = (World::new(), CustomerIndex::default());
    let details = |name: &str| CustomerDetails { name: name.into(), ..CustomerDetails::default() };
    for [old, new] in [["Ann", "Ben"], ["Ben", "Cem"], ["Cem", "Dora"]] {
        for _ in 0..3 {
            world.apply(Command::CreateCustomer(CreateCustomer { organization: A, details: details(old) }.into()));
        }
        let newest_first: Vec<_> = world.state().customers_before(A, None).map(|one| (one.id, one.version)).collect();
        for &(id, expected) in &newest_first {
            let change = CustomerChange::Edit { expected, details: details(new) };
            world.apply(Command::ChangeCustomer(ChangeCustomer { organization: A, id, change }.into()));
        }
        index.catch_up(&world.state(), A);
        assert_eq!((index.find(old).count(), index.find(new).count()), (0, newest_first.len()));
        for (id, _) in &newest_first {
            assert_eq!(index.duplicates_of(*id).filter(|([own, _], _)| own == id).count(), newest_first.len() - 1);
        }
    }
}
