// A fixed amount of the work that dominates haplan's analysis: allocating small arrays, hashing them
// and looking them up. It counts the distinct multisets that a seeded random walk visits.
var visits: [[Int]: Int] = [:]
var digits = [Int](repeating: 0, count: 6)
var seed = 1
for _ in 0..<400_000 {
  seed = seed * 16807 % 2_147_483_647
  digits[seed % 6] = seed / 6 % 12
  visits[digits.sorted(), default: 0] += 1
}
print(visits.count)
