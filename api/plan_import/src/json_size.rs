//! Refuses a JSON file that is too large for a plan, before it is parsed. Parsed values take up to a hundred times the
//! memory of their text, so the limit on the file's size is not enough.

use booking::limits::PLAN_PLACES_MAX;

use crate::{Error, Location};

/// Enough for 20 values and 3 objects for each seat of the largest plan. A seat is two objects, with its position.
const VALUES_MAX: u32 = 20 * PLAN_PLACES_MAX;
const OBJECTS_MAX: u32 = 3 * PLAN_PLACES_MAX;
/// The parser refuses anything deeper.
const DEPTH_MAX: usize = 128;

/// The position in an array or object that has been opened but not closed.
#[derive(Clone, Copy)]
enum Step<'a> {
    Index(u32),
    /// The name of the current member; `None` until it has been read.
    Name(Option<&'a str>),
}

/// Counts seats and values, and fails at the first one too many. Leaves syntax errors to the parser.
pub(crate) fn check(text: &str) -> Result<(), Error> {
    let mut path: Vec<Step> = Vec::new();
    let (mut values, mut objects, mut seats) = (0, 0, 0);
    let mut bytes = text.bytes().enumerate();
    while let Some((at, byte)) = bytes.next() {
        match byte {
            b'"' => {
                let mut is_escaped = false;
                let end = bytes.find(|(_, byte)| {
                    let is_end = *byte == b'"' && !is_escaped;
                    is_escaped = *byte == b'\\' && !is_escaped;
                    is_end
                });
                if let (Some(Step::Name(name @ None)), Some((end, _))) = (path.last_mut(), end) {
                    *name = text.get(at + 1..end);
                }
            }
            b'{' | b'[' if path.len() >= DEPTH_MAX => return Ok(()),
            b'{' => {
                if let [.., Step::Name(Some("rows")), Step::Index(_), Step::Name(Some("seats")), Step::Index(_)] = *path
                {
                    seats += 1;
                }
                if seats > PLAN_PLACES_MAX {
                    let row = path.get(..path.len().saturating_sub(2)).unwrap_or_default();
                    return Err(pointer(row).error(&format!("the plan has more than {PLAN_PLACES_MAX} places")));
                }
                objects += 1;
                path.push(Step::Name(None));
            }
            b'[' => {
                values += 1;
                path.push(Step::Index(0));
            }
            b'}' | b']' => path.truncate(path.len().saturating_sub(1)),
            b',' => {
                values += 1;
                match path.last_mut() {
                    Some(Step::Index(index)) => *index += 1,
                    Some(Step::Name(name)) => *name = None,
                    None => {}
                }
            }
            _ => continue,
        }
        if values > VALUES_MAX || objects > OBJECTS_MAX {
            let detail = format!("the file has more than {VALUES_MAX} values or {OBJECTS_MAX} objects");
            return Err(pointer(&[]).error(&detail));
        }
    }
    Ok(())
}

fn pointer(path: &[Step]) -> Location {
    let segments = path.iter().map(|step| match step {
        Step::Index(index) => format!("/{index}"),
        Step::Name(name) => format!("/{}", name.unwrap_or_default().replace('~', "~0").replace('/', "~1")),
    });
    Location::Pointer(segments.collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn with_seats(count: u32) -> String {
        let seats = vec![r#"{"seat_number":"\"[{,\\"}"#; count as usize].join(",");
        format!(
            r#"{{"seats":[{{}}],"zones":[{{"rows":[{{"seats":[{{}}]}},{{"row_number":"seats","seats":[{seats}]}}]}}]}}"#
        )
    }

    #[test]
    fn the_first_seat_too_many_is_refused_with_its_row() {
        check(&with_seats(PLAN_PLACES_MAX - 1)).unwrap();
        let error = crate::json::parse(&with_seats(PLAN_PLACES_MAX)).unwrap_err();
        assert_eq!(error.to_string(), "/zones/0/rows/1: the plan has more than 100000 places");
    }

    #[test]
    fn unknown_members_are_counted_too() {
        for value in ["0,".repeat(VALUES_MAX as usize), "{},".repeat(OBJECTS_MAX as usize)] {
            let error = crate::json::parse(&format!(r#"{{"zones":[],"x":[{value}0]}}"#)).unwrap_err();
            assert_eq!(error.to_string(), "the plan: the file has more than 2000000 values or 300000 objects");
        }
    }
}
