require "active_record"

WRITER = {
  adapter: "mysql2", host: "127.0.0.1", port: ENV["DB_PORT"].to_i,
  username: "app", database: ENV["DB_NAME"]
}
REPLICA = WRITER.merge(database: "#{ENV["DB_NAME"]}_replica", replica: true)

class ApplicationRecord < ActiveRecord::Base
  self.abstract_class = true
  connects_to database: { writing: WRITER, reading: REPLICA }
end

class Order < ApplicationRecord; end

$stdout.sync = true
puts "Active Record #{ActiveRecord.version}"
$stdin.each_line do |line|
  id = line.to_i
  ActiveRecord::Base.connected_to(role: :reading) do
    # SAMPLE
    puts order.id == id ? "found" : "error wrong order"
  end
rescue ActiveRecord::RecordNotFound
  puts "missing"
end
