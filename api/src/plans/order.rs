//! The order of the seats in a row. Files often list them sorted as text: 1, 10, 11, 2. If seats have positions, these
//! decide; otherwise their numbers do. Deliberately not here: which seats are neighbours (`runs`).

use booking::plan::Point;

/// What put seats in another order than the file's.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum By {
    Positions,
    Numbers,
}

/// Another order must make the way along the row shorter by this to be better: positions are rounded.
const SHORTER: f64 = 0.999;
/// Seats that stand in a line, straight or bent, are never so much farther apart across it than along it.
const ACROSS_MAX: f64 = 1.4;

/// A label by its first number, with what stands before and after it: `A10b` comes after `A9`.
type Numbered<'a> = (&'a str, u64, &'a str);

fn numbered(label: &str) -> Option<Numbered<'_>> {
    let (before, rest) = label.split_at(label.find(|c: char| c.is_ascii_digit())?);
    let (digits, after) = rest.split_at(rest.find(|c: char| !c.is_ascii_digit()).unwrap_or(rest.len()));
    Some((before, digits.parse().ok()?, after))
}

fn monotone<T: PartialOrd>(of: &[T]) -> bool {
    of.is_sorted() || of.is_sorted_by(|a, b| a >= b)
}

/// Whether odd and even numbers stand apart, as in 1 3 5 6 4 2 or 5 3 1 2 4 6.
fn is_odd_and_even(numbers: &[Numbered]) -> bool {
    let is_odd = |n: &Numbered| n.1 % 2 == 1;
    let first = numbers.first().is_some_and(is_odd);
    let (one, other) = numbers.split_at(numbers.iter().take_while(|n| is_odd(n) == first).count());
    other.iter().all(|n| is_odd(n) != first) && monotone(one) && monotone(other)
}

fn by_number(numbers: &[Numbered], labels: &[&str]) -> Vec<usize> {
    let mut order: Vec<usize> = (0..numbers.len()).collect();
    order.sort_by_key(|at| (numbers.get(*at).copied(), labels.get(*at).copied()));
    order
}

/// The order that labels were in before somebody sorted them as text; none if nobody did.
pub(super) fn of_text(labels: &[&str]) -> Option<Vec<usize>> {
    let numbers: Vec<Numbered> = labels.iter().map(|label| numbered(label)).collect::<Option<_>>()?;
    if monotone(&numbers) {
        return None;
    }
    let mut order = by_number(&numbers, labels);
    if labels.is_sorted_by(|a, b| a >= b) {
        order.reverse();
        return Some(order);
    }
    labels.is_sorted().then_some(order)
}

/// The order by numbers; none if the file's is as good.
fn of_numbers(labels: &[&str]) -> Option<Vec<usize>> {
    if let Some(order) = of_text(labels) {
        return Some(order);
    }
    let numbers: Vec<Numbered> = labels.iter().map(|label| numbered(label)).collect::<Option<_>>()?;
    (!monotone(&numbers) && !is_odd_and_even(&numbers)).then(|| by_number(&numbers, labels))
}

#[expect(clippy::cast_precision_loss, reason = "a millionth of a distance does not matter")]
fn distance(a: Point, b: Point) -> f64 {
    (a.distance_squared(b) as f64).sqrt()
}

/// How far it is from seat to seat.
fn way(at: &[Point], order: impl Iterator<Item = usize>) -> f64 {
    let mut last = None;
    let steps = order.filter_map(|n| at.get(n).copied()).filter_map(|to| Some(distance(last.replace(to)?, to)));
    steps.sum()
}

/// The order along the line that the seats stand in; none if they stand in no line, as in a box with two rows.
fn along(at: &[Point]) -> Option<Vec<usize>> {
    // In whole numbers, so that the file's order makes no difference: everything is multiplied by the number of seats.
    let n = at.len() as i128;
    let sum = |of: fn(&Point) -> i32| at.iter().map(|p| i128::from(of(p))).sum::<i128>();
    let (middle_x, middle_y) = (sum(|p| p.x_milli), sum(|p| p.y_milli));
    let from_middle = |p: &Point| (i128::from(p.x_milli) * n - middle_x, i128::from(p.y_milli) * n - middle_y);
    let (xx, yy, xy) =
        at.iter().map(from_middle).fold((0, 0, 0), |(xx, yy, xy), (x, y)| (xx + x * x, yy + y * y, xy + x * y));
    #[expect(clippy::cast_precision_loss, reason = "a direction")]
    let direction = (2.0 * xy as f64).atan2((xx - yy) as f64) / 2.0;
    let (sin, cos) = direction.sin_cos();
    let turned = |p: &Point| {
        let (x, y) = (f64::from(p.x_milli), f64::from(p.y_milli));
        (x * cos + y * sin, y * cos - x * sin)
    };
    let mut order: Vec<(usize, (f64, f64))> = at.iter().map(turned).enumerate().collect();
    order.sort_by(|(_, a), (_, b)| a.0.total_cmp(&b.0));
    let in_line = order.is_sorted_by(|(_, a), (_, b)| (b.1 - a.1).abs() <= (b.0 - a.0) * ACROSS_MAX + 1.0);
    in_line.then(|| order.into_iter().map(|(at, _)| at).collect())
}

/// The order in which seats with these numbers and places stand; none if it is the one that they are in.
pub fn of(labels: &[&str], at: &[Point]) -> Option<(Vec<usize>, By)> {
    if labels.len() < 3 {
        return None;
    }
    let Some((first, last)) = at.first().zip(at.last()).filter(|(first, _)| at.iter().any(|p| p != *first)) else {
        return of_numbers(labels).map(|order| (order, By::Numbers));
    };
    let listed = way(at, 0..at.len());
    if distance(*first, *last) >= listed * SHORTER {
        return None;
    }
    let numbers: Option<Vec<Numbered>> = labels.iter().map(|label| numbered(label)).collect();
    let orders = [numbers.map(|numbers| by_number(&numbers, labels)), along(at)].into_iter().flatten();
    let best = orders.map(|order| (way(at, order.iter().copied()), order)).min_by(|(a, _), (b, _)| a.total_cmp(b));
    best.filter(|(way, _)| *way < listed * SHORTER).map(|(_, order)| (order, By::Positions))
}

/// Says so of a row, with the numbers of its seats as they were and as they are.
pub(super) fn told(section: &str, row: &str, (before, after): (&[&str], &[&str]), by: By) -> String {
    let list = |numbers: &[&str]| {
        let more = if numbers.len() > 4 { " …" } else { "" };
        format!("{}{more}", numbers.get(..4).unwrap_or(numbers).join(", "))
    };
    let by = match by {
        By::Positions => "positions",
        By::Numbers => "numbers",
    };
    let (before, after) = (list(before), list(after));
    format!(
        "the seats of {section}, row {row}, were put in the order of their {by} ({after}) instead of the file's ({before})"
    )
}

/// Puts things in an order.
pub fn put<T>(things: &mut Vec<T>, order: &[usize]) {
    let mut all: Vec<Option<T>> = std::mem::take(things).into_iter().map(Some).collect();
    things.extend(order.iter().filter_map(|at| all.get_mut(*at)?.take()));
}
