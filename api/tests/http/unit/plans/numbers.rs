//! Unit tests of `plans::numbers`.

use api::internals::plans::numbers::{Habit, count};

fn of(column: &[&str]) -> (Vec<Option<f64>>, bool) {
    let mut habit = Habit::default();
    for text in column {
        habit.see(2, text);
    }
    (column.iter().map(|text| habit.number(text)).collect(), habit.doubtful().is_some())
}

#[test]
fn the_column_tells_what_a_mark_is() {
    for (column, numbers, doubtful) in [
        (&["980", "1.000", "1.020"][..], &[980.0, 1.0, 1.02][..], true),
        (&["980", "1,000"], &[980.0, 1.0], true),
        (&["980", "1.000", "10.5"], &[980.0, 1.0, 10.5], false),
        (&["980", "1.000", "10,5"], &[980.0, 1000.0, 10.5], true),
        (&["980", "1.000", "1.000,5"], &[980.0, 1000.0, 1000.5], false),
        (&["980", "1,000", "1,000.5"], &[980.0, 1000.0, 1000.5], false),
        (&["1.125", "2.250"], &[1.125, 2.25], false),
        (&["0", "1.125", "0.500"], &[0.0, 1.125, 0.5], false),
        (&["10,5", "50.5", "\u{2212}3,5", "1e3"], &[10.5, 50.5, -3.5, 1000.0], false),
        (&["1 000", "1'000", "1.000.000", "-1\u{a0}000"], &[1000.0, 1000.0, 1_000_000.0, -1000.0], false),
        (&["3.0", ".5", "5."], &[3.0, 0.5, 5.0], false),
    ] {
        assert_eq!(of(column), (numbers.iter().copied().map(Some).collect(), doubtful), "{column:?}");
    }
    for text in ["one", "1.0.0", "10 20", "inf", "NaN", "1,2,3", "1,0000.5", "", ".", "12 €"] {
        assert_eq!(of(&[text]).0, [None], "{text}");
    }
}

#[test]
fn whole_numbers_lose_a_fraction_that_only_a_program_added() {
    let label = |column: &[&'static str]| {
        let mut habit = Habit::default();
        for text in column {
            habit.see(2, text);
        }
        column.iter().map(|text| habit.label(text).to_owned()).collect::<Vec<_>>()
    };
    assert_eq!(label(&["1.0", "2.0", "12.0", "A"]), ["1", "2", "12", "A"]);
    assert_eq!(label(&["1,0", "2,0"]), ["1", "2"]);
    assert_eq!(label(&["1.0", "1.1", "2.0"]), ["1.0", "1.1", "2.0"]);
    assert_eq!(label(&["1.00", "A.0", "1.000"]), ["1.00", "A.0", "1.000"]);
}

#[test]
fn capacities_are_whole() {
    let counts = ["30", "30.0", "30,00", "1.000", "1,200", "1 500", "12.000.000"];
    assert_eq!(counts.map(count), [30, 30, 30, 1_000, 1_200, 1_500, 12_000_000].map(Some));
    assert_eq!(["30.5", "-5", "-1 000", "many", "", "1e3"].map(count), [None; 6]);
}
