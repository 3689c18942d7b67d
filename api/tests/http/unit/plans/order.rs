//! Unit tests of `plans::order`.

use api::internals::plans::order::{By, of, put};
use booking::plan::Point;

fn points(all: &[(i32, i32)]) -> Vec<Point> {
    all.iter().map(|(x, y)| Point { x_milli: x * 1_000, y_milli: y * 1_000 }).collect()
}

/// What they are called in the order that they stand in, twice: the second time nothing may change.
fn ordered(labels: &str, at: &[(i32, i32)]) -> (String, Option<By>) {
    let (mut labels, mut at): (Vec<&str>, _) = (labels.split(' ').collect(), points(at));
    let Some((order, by)) = of(&labels, &at) else { return (labels.join(" "), None) };
    put(&mut labels, &order);
    put(&mut at, &order);
    assert_eq!(of(&labels, &at), None, "{labels:?}");
    (labels.join(" "), Some(by))
}

#[test]
fn numbers_are_no_text() {
    for (file, order) in [
        ("1 10 11 12 13 14 2 3 4 5 6 7 8 9", "1 2 3 4 5 6 7 8 9 10 11 12 13 14"),
        ("9 8 7 6 5 4 3 2 12 11 10 1", "12 11 10 9 8 7 6 5 4 3 2 1"),
        ("1 11 13 3 5 7 9", "1 3 5 7 9 11 13"),
        ("1 10 2", "1 2 10"),
        ("A1 A10 A2 A2b", "A1 A2 A2b A10"),
        ("4 1 3 2", "1 2 3 4"),
    ] {
        assert_eq!(ordered(file, &[]), (order.to_owned(), Some(By::Numbers)), "{file}");
    }
    for kept in
        ["1 2 3 10 11", "11 10 9 8", "1 3 5 6 4 2", "1 3 5 4 2", "5 3 1 2 4 6", "2 4 6 5 3 1", "C A B", "1 A 2", "2 1"]
    {
        assert_eq!(ordered(kept, &[]), (kept.to_owned(), None));
    }
}

#[test]
fn positions_tell_more_than_numbers() {
    let line = |xs: &[i32]| xs.iter().map(|x| (*x, 50)).collect::<Vec<_>>();
    let by_positions = |order: &str| (order.to_owned(), Some(By::Positions));
    assert_eq!(ordered("1 2 3 4 5 6", &line(&[10, 60, 20, 50, 30, 40])), by_positions("1 3 5 6 4 2"));
    assert_eq!(ordered("1 10 2 3", &line(&[10, 100, 20, 30])), by_positions("1 2 3 10"));
    assert_eq!(ordered("1 3 5 6 4 2", &line(&[10, 20, 30, 40, 50, 60])).1, None);
    assert_eq!(ordered("3 2 1", &line(&[10, 20, 30])).1, None);
    // Down, and bent around a stage.
    let down: Vec<(i32, i32)> = [10, 100, 20, 30].iter().map(|y| (50, *y)).collect();
    assert_eq!(ordered("1 10 2 3", &down), by_positions("1 2 3 10"));
    let bent = [(0, 0), (90, 0), (20, 15), (45, 20), (70, 15)];
    assert_eq!(ordered("1 2 3 4 5", &bent), by_positions("1 3 4 5 2"));
    // All around it: there the numbers tell.
    let around = |n: usize| [(100, 0), (71, 71), (0, 100), (-71, 71), (-100, 0), (-71, -71), (0, -100), (71, -71)][n];
    assert_eq!(ordered("1 2 3 4 5 6 7 8", &[0, 1, 2, 3, 4, 5, 6, 7].map(around)).1, None);
    assert_eq!(ordered("1 3 5 7 2 4 6 8", &[0, 2, 4, 6, 1, 3, 5, 7].map(around)), by_positions("1 2 3 4 5 6 7 8"));
    // A box: three in front, three behind.
    assert_eq!(ordered("1 2 3 4 5 6", &[(0, 0), (10, 0), (20, 0), (0, 10), (10, 10), (20, 10)]).1, None);
}
